# shellcheck shell=sh
# Arguments: USER PUBLIC_KEY [PACKAGE...]. Makes a disposable host manageable by Ansible, and prints its known_hosts entry.
set -eu
user=$1 key=$2
shift 2

if command -v dnf >/dev/null; then
  dnf install -y -q openssh-server sudo python3 iproute "$@"
else
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends --no-upgrade -o DPkg::Lock::Timeout=300 \
    openssh-server sudo python3 iproute2 ca-certificates curl "$@"
fi

home=/var/lib/$user
id "$user" >/dev/null 2>&1 || useradd --no-create-home --home-dir "$home" --password '*' "$user"
install -d -m 0700 -o "$user" "$home" "$home/.ssh"
echo "$key" >"$home/.ssh/authorized_keys"
echo "$user ALL=(ALL) NOPASSWD: ALL" >"/etc/sudoers.d/$user"
chmod 0444 "$home/.ssh/authorized_keys"
chmod 0440 "/etc/sudoers.d/$user"

ssh-keygen -A
if [ -d /run/systemd/system ]; then
  systemctl start ssh || systemctl start sshd
else
  mkdir -p /run/sshd
  rm -f /run/nologin
  /usr/sbin/sshd
fi

address=$(ip -4 -oneline address show scope global | sed -n '1s/.* inet \([0-9.]*\).*/\1/p')
echo "${address:?the host has no IPv4 address} $(cat /etc/ssh/ssh_host_ed25519_key.pub)"
