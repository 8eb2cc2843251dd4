// Prints as JSON the configuration fields, flags, feature gates and admission plugins of a Kubernetes release, and
// kubeadm's component versions. tools/release.py runs it inside a Go module of that release.
package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	proxyconfig "k8s.io/kube-proxy/config/v1alpha1"
	kubeletconfig "k8s.io/kubelet/config/v1beta1"
	apiserver "k8s.io/kubernetes/cmd/kube-apiserver/app"
	apiserveroptions "k8s.io/kubernetes/cmd/kube-apiserver/app/options"
	manager "k8s.io/kubernetes/cmd/kube-controller-manager/app"
	_ "k8s.io/kubernetes/cmd/kube-proxy/app"
	scheduler "k8s.io/kubernetes/cmd/kube-scheduler/app"
	kubeadm "k8s.io/kubernetes/cmd/kubeadm/app/apis/kubeadm/v1beta4"
	kubeadmconstants "k8s.io/kubernetes/cmd/kubeadm/app/constants"
	kubeadmfeatures "k8s.io/kubernetes/cmd/kubeadm/app/features"
	"k8s.io/kubernetes/cmd/kubeadm/app/phases/upgrade"
	_ "k8s.io/kubernetes/cmd/kubelet/app"
	kubelet "k8s.io/kubernetes/cmd/kubelet/app/options"
)

// Section -> name -> kind of its value, "" for text.
type table map[string]map[string]string

// Types with custom JSON unmarshaling, and the values that they accept.
var spelled = map[string]string{
	"Duration":           "duration",
	"TimeOrMetaDuration": "duration|int",
	"Quantity":           "quantity",
	"QuantityValue":      "quantity",
	"Time":               "",
}

// String fields, and the types as which the kubelet parses them.
var parsed = map[string]string{
	"containerLogMaxSize":     "size",
	"evictionHard":            "{}threshold",
	"evictionMinimumReclaim":  "{}threshold",
	"evictionSoft":            "{}threshold",
	"evictionSoftGracePeriod": "{}duration",
	"kubeReserved":            "{}size",
	"systemReserved":          "{}size",
}

// String fields, and the constants (package, name and type) that are their valid values.
var choices = map[string][2]string{
	"cpuManagerPolicy":       {"k8s.io/kubernetes/pkg/kubelet/cm/cpumanager", ` policyName$`},
	"detectLocalMode":        {"k8s.io/kubernetes/pkg/proxy/apis/config", ` LocalMode$`},
	"enforceNodeAllocatable": {"k8s.io/kubernetes/pkg/kubelet/types", `^(\w+EnforcementKey|NodeAllocatableNoneKey) `},
	"format":                 {"k8s.io/component-base/logs/api/v1", `LogFormat `},
	"hairpinMode":            {"k8s.io/kubelet/config/v1beta1", `^(Hairpin\w+|PromiscuousBridge) `},
	"memoryManagerPolicy":    {"k8s.io/kubelet/config/v1beta1", `MemoryManagerPolicy `},
	"swapBehavior":           {"k8s.io/kubernetes/pkg/kubelet/types", ` SwapBehavior$|^(Limited|No)Swap `},
	"topologyManagerPolicy":  {"k8s.io/kubelet/config/v1beta1", `TopologyManagerPolicy `},
	"topologyManagerScope":   {"k8s.io/kubelet/config/v1beta1", `TopologyManagerScope `},
}

func main() {
	found := table{}
	for version, document := range map[string]any{
		kubeadm.SchemeGroupVersion.String():       kubeadm.ClusterConfiguration{},
		kubeletconfig.SchemeGroupVersion.String(): kubeletconfig.KubeletConfiguration{},
		proxyconfig.SchemeGroupVersion.String():   proxyconfig.KubeProxyConfiguration{},
	} {
		name := found.kind(reflect.TypeOf(document))
		found.add(name, "apiVersion", "="+version)
		found.add(name, "kind", "="+name)
	}
	found.kind(reflect.TypeOf(kubeadm.Timeouts{}))
	// The controller manager of 1.34 changes a gate's default, which it cannot do once another command has flags.
	found.flags("kube-controller-manager", manager.NewControllerManagerCommand().Flags())
	found.flags("kube-apiserver", apiserver.NewAPIServerCommand().Flags())
	found.flags("kube-scheduler", scheduler.NewSchedulerCommand().Flags())
	found.flags("kubelet", kubeletFlags())
	for name, spec := range utilfeature.DefaultMutableFeatureGate.GetAll() {
		found.add("feature gates", string(name), locked(spec.LockToDefault, spec.Default))
	}
	for name := range kubeadmfeatures.InitFeatureGates {
		found.add("kubeadm's feature gates", name, "") // kubeadm locks none
	}
	for _, name := range apiserveroptions.NewServerRunOptions().Admission.GenericAdmission.Plugins.Registered() {
		found.add("admission plugins", name, "")
	}
	must(json.NewEncoder(os.Stdout).Encode(map[string]any{"takes": found, "wants": []string{
		kubeadmconstants.DefaultEtcdVersion,
		kubeadmconstants.CoreDNSVersion,
		kubeadmconstants.PauseVersion,
		kubeadmconstants.MinExternalEtcdVersion,
		strconv.Itoa(upgrade.MaximumAllowedMinorVersionUpgradeSkew),
		strconv.Itoa(upgrade.MaximumAllowedMinorVersionKubeletSkew),
	}}))
}

func (found table) add(section, name, kind string) {
	if found[section] == nil {
		found[section] = map[string]string{}
	}
	found[section][name] = kind
}

func locked(isLocked, value bool) string {
	if isLocked {
		return strconv.FormatBool(value)
	}
	return ""
}

// kubeletFlags returns what the kubelet parses itself: its command has no flags of its own.
func kubeletFlags() *pflag.FlagSet {
	flags := pflag.NewFlagSet("kubelet", pflag.ContinueOnError)
	configuration, err := kubelet.NewKubeletConfiguration()
	must(err)
	kubelet.NewKubeletFlags().AddFlags(flags)
	kubelet.AddKubeletConfigFlags(flags, configuration)
	kubelet.AddGlobalFlags(flags)
	return flags
}

func (found table) flags(component string, flags *pflag.FlagSet) {
	flags.VisitAll(func(flag *pflag.Flag) {
		kind := strings.TrimRight(flag.Value.Type(), "0123456789")
		if !slices.Contains([]string{"bool", "duration", "float", "int"}, kind) {
			kind = ""
		}
		found.add("flags of "+component, strings.ReplaceAll(flag.Name, "_", "-"), kind) // components take both
	})
}

// kind says what a value of this type is in JSON. The fields of a struct become a section.
func (found table) kind(kind reflect.Type) string {
	_, readsItself := kind.MethodByName("UnmarshalJSON")
	_, pointerReadsItself := reflect.PointerTo(kind).MethodByName("UnmarshalJSON")
	if kind.Kind() != reflect.Pointer && (readsItself || pointerReadsItself) {
		word, known := spelled[kind.Name()]
		if !known {
			panic(fmt.Sprintf("%s reads itself from JSON: say in `spelled` what it takes", kind))
		}
		return word
	}
	switch kind.Kind() {
	case reflect.Pointer:
		word := found.kind(kind.Elem())
		if word == "duration" {
			word = "duration?" // may be null, which a duration cannot read
		}
		return word
	case reflect.Slice:
		return "[]" + found.kind(kind.Elem())
	case reflect.Map:
		return "{}" + found.kind(kind.Elem())
	case reflect.Struct:
		if found[kind.Name()] == nil {
			found[kind.Name()] = map[string]string{}
			found.fields(kind.Name(), kind)
		}
		return kind.Name()
	case reflect.String:
		if kind.PkgPath() == "" {
			return ""
		}
		return constants(kind.PkgPath(), " "+kind.Name()+"$")
	default:
		return strings.TrimRight(strings.TrimPrefix(kind.Kind().String(), "u"), "0123456789")
	}
}

func (found table) fields(section string, kind reflect.Type) {
	for number := range kind.NumField() {
		field := kind.Field(number)
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if field.Anonymous && name == "" {
			found.fields(section, field.Type)
			continue
		}
		word := found.kind(field.Type)
		if from, isChoice := choices[name]; isChoice {
			word += constants(from[0], from[1])
		}
		if text, isParsed := parsed[name]; isParsed {
			word = text
		}
		found.add(section, name, word)
	}
}

// constants returns the texts of a package's constants whose "name type" matches, as =one|of|these. "" if there are none.
func constants(path, pattern string) string {
	names, err := exec.Command("go", "list", "-f", "{{range .GoFiles}}{{$.Dir}}/{{.}}\n{{end}}", path).Output()
	must(err)
	matching := regexp.MustCompile(pattern)
	texts := []string{}
	for _, name := range strings.Fields(string(names)) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		must(err)
		ast.Inspect(file, func(node ast.Node) bool {
			spec, isValue := node.(*ast.ValueSpec)
			if !isValue || len(spec.Values) != 1 || !matching.MatchString(fmt.Sprintf("%s %v", spec.Names[0], spec.Type)) {
				return true
			}
			if literal, isLiteral := spec.Values[0].(*ast.BasicLit); isLiteral && literal.Kind == token.STRING {
				text, err := strconv.Unquote(literal.Value)
				must(err)
				texts = append(texts, text)
			}
			return true
		})
	}
	if len(texts) == 0 {
		return ""
	}
	slices.Sort(texts)
	return "=" + strings.TrimPrefix(strings.Join(texts, "|"), "|")
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
