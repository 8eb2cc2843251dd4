# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
#
# Machines for a cluster, in VirtualBox or libvirt, and the inventory for them:
#
#   vagrant up
#   ansible-playbook -i inventory/vagrant/inventory.ini playbooks/cluster.yml
#
# Environment variables set their number, size and box. Pass the same ones to every `vagrant` command:
#
#   QUORUM_CONTROL_PLANES=1 QUORUM_WORKERS=0 QUORUM_LOAD_BALANCERS=0 vagrant up
require "fileutils"

def number(name, default)
  Integer(ENV.fetch(name, default.to_s))
end

CONTROL_PLANES = number("QUORUM_CONTROL_PLANES", 3)
WORKERS = number("QUORUM_WORKERS", 2)
LOAD_BALANCERS = number("QUORUM_LOAD_BALANCERS", 1)
ETCD_HOSTS = number("QUORUM_ETCD_HOSTS", 0) # 0: etcd runs on the control planes
ETCD_ON_LOAD_BALANCERS = number("QUORUM_ETCD_ON_LOAD_BALANCERS", 0) # 1: they also run etcd
MEMORY = number("QUORUM_MEMORY", 2048) # MiB per node; kubeadm requires 1700 on a control plane
CPUS = number("QUORUM_CPUS", 2)
KUBERNETES = ENV.fetch("QUORUM_KUBERNETES", "1.37.3")
BOX = ENV.fetch("QUORUM_BOX", "debian/trixie64")
NAME = ENV.fetch("QUORUM_NAME", "quorum") # network name and VM name prefix
NETWORK = ENV.fetch("QUORUM_NETWORK", "192.168.56") # the first three octets; VirtualBox allows 192.168.56 to .63
INVENTORY = ENV.fetch("QUORUM_INVENTORY", File.join(__dir__, "inventory/vagrant/inventory.ini"))

LOAD_BALANCER_MEMORY = 512
VIRTUAL_ADDRESS = "#{NETWORK}.10"
BOOT_TIMEOUT = 900 # seconds; enough for an emulated VM on a busy host

# Name => last octet of the IP address, for each group.
def machines(kind, count, first)
  (1..count).to_h { |index| ["#{kind}#{index}", first + index] }
end

GROUPS = {
  "load_balancer" => machines("lb", LOAD_BALANCERS, 10),
  "kube_control_plane" => machines("cp", CONTROL_PLANES, 20),
  # A cluster without workers runs its pods on the control planes.
  "kube_node" => WORKERS.zero? ? machines("cp", CONTROL_PLANES, 20) : machines("w", WORKERS, 30),
  "etcd" => ETCD_ON_LOAD_BALANCERS.zero? ? machines("etcd", ETCD_HOSTS, 40) : machines("lb", LOAD_BALANCERS, 10),
}.freeze
MACHINES = GROUPS.values.reduce(:merge).freeze

def only_balances?(name)
  GROUPS.select { |_, members| members.key?(name) }.keys == ["load_balancer"]
end

def kvm?
  File.writable?("/dev/kvm") && File.read("/proc/cpuinfo").match?(/\b(vmx|svm)\b/)
end

# The path of a machine's key: the box's own, or the one that Vagrant gave the machine.
def key_of(machine, name)
  given = machine.config.ssh.private_key_path
  given ? Array(given).first : machine.env.local_data_path.join("machines", name, machine.provider_name.to_s, "private_key")
end

def inventory(machine)
  hosts = MACHINES.map { |name, last| "#{name} ansible_host=#{NETWORK}.#{last} ansible_ssh_private_key_file=#{key_of(machine, name)}" }
  groups = GROUPS.reject { |_, members| members.empty? }.map { |group, members| "[#{group}]\n#{members.keys.join("\n")}" }
  variables = [
    "ansible_user=vagrant",
    "ansible_python_interpreter=/usr/bin/python3",
    "ansible_ssh_common_args=-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR",
    "kube_version=#{KUBERNETES}",
  ]
  variables << "kube_api_vip=#{VIRTUAL_ADDRESS}" if LOAD_BALANCERS > 1
  ["[all]\n#{hosts.join("\n")}", *groups, "[all:vars]\n#{variables.join("\n")}"].join("\n\n") + "\n"
end

Vagrant.configure("2") do |config|
  config.vm.box = BOX
  config.vm.boot_timeout = BOOT_TIMEOUT
  config.vm.synced_folder ".", "/vagrant", disabled: true

  config.vm.provider :virtualbox do |virtualbox|
    virtualbox.linked_clone = true
  end

  config.vm.provider :libvirt do |libvirt|
    libvirt.graphics_type = "none"
    libvirt.video_type = "none"
    libvirt.default_prefix = "#{NAME}-"
    libvirt.machine_type = "q35"
    unless kvm?
      warn "KVM is unavailable: the CPU is emulated, and everything takes ten times as long."
      libvirt.driver = "qemu"
      libvirt.cpu_mode = "custom"
      libvirt.cpu_model = "Westmere"
      libvirt.disk_driver cache: "unsafe"
    end
  end

  # Ansible needs only Python on a host; most boxes have it.
  config.vm.provision "shell", inline: "command -v python3 >/dev/null || (apt-get update && apt-get install -y python3)"

  MACHINES.each do |name, last|
    config.vm.define name do |node|
      node.vm.hostname = name
      node.vm.network "private_network", ip: "#{NETWORK}.#{last}", libvirt__network_name: NAME, libvirt__dhcp_enabled: false
      %i[virtualbox libvirt].each do |kind|
        node.vm.provider kind do |provider|
          provider.memory = only_balances?(name) ? LOAD_BALANCER_MEMORY : MEMORY
          provider.cpus = CPUS
        end
      end
      node.trigger.after :up do |trigger|
        trigger.ruby do |_, machine|
          FileUtils.mkdir_p(File.dirname(INVENTORY))
          File.write(INVENTORY, inventory(machine))
        end
      end
    end
  end
end
