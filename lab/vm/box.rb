# Copyright: (c) 2026, quorum.kubernetes contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
#
# What is the box's own: its key and its storage pool. The rest is the Vagrantfile's that uses it.
Vagrant.configure("2") do |config|
  config.ssh.insert_key = false
  config.ssh.private_key_path = File.join(ENV.fetch("QUORUM_LAB_CACHE", File.join(Dir.home, ".cache/quorum-lab")), "keys/ssh")

  config.vm.provider :libvirt do |libvirt|
    libvirt.storage_pool_name = "quorum-lab"
  end
end
