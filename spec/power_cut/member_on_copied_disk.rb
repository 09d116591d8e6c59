# frozen_string_literal: true

require_relative '../rig/rig'

# A member whose data is on an ext4 of its own. A copy of the image is what a power cut would leave: it has all that has
# reached the block device, and nothing from the kernel's memory.
class MemberOnCopiedDisk < Rig::Member
  PLACE = '/srv/power-cut'
  DISK = "#{PLACE}/disk"
  COPY = "#{PLACE}/copy"
  DATADIR = "#{DISK}/data"
  PAGE_BYTES = 16_384

  def initialize(*, **)
    super
    FileUtils.mkdir_p(PLACE)
    shell("mount -t tmpfs -o mode=1777 tmpfs #{PLACE} && mkdir #{DISK} #{COPY}")
    # Without periodic commits of the journal, only what the server syncs is safe.
    shell("cp --sparse=always /opt/rspec/blank.img #{DISK}.img && mount -o loop,commit=600 #{DISK}.img #{DISK}")
    shell("install -d -o mysql -g mysql #{DATADIR}")
    self.datadir = DATADIR
  end

  # Freezes the server as soon as it has written another checkpoint, and yields with a copy of its disk at COPY.
  def at_next_checkpoint
    last = checkpoint(DATADIR)
    await('a checkpoint') { checkpoint(DATADIR) > last }
    Process.kill(:STOP, pid)
    copy_disk
    yield
  ensure
    Process.kill(:CONT, pid) if alive?
  end

  # The numbers of a table's pages that the copy lacks, although its recovery would begin after their last change.
  def lost_pages(file)
    redo_from = checkpoint("#{COPY}/data")
    written, kept = [DISK, COPY].map { |disk| File.binread("#{disk}/data/#{file}") }
    (0...(written.size / PAGE_BYTES)).select do |number|
      page = written[number * PAGE_BYTES, PAGE_BYTES]
      page.unpack1('@16Q>').between?(1, redo_from) && page != kept[number * PAGE_BYTES, PAGE_BYTES]
    end
  end

  def remove
    super
    shell("umount --recursive #{PLACE}")
  end

  private

  # The log has two checkpoint blocks. MariaDB 10.8 has moved them.
  def checkpoint(datadir)
    header = File.binread("#{datadir}/ib_logfile0", 12_288)
    header.unpack(header.start_with?('PHYS') ? '@520Q>@1544Q>' : '@4096Q>@8192Q>').max
  end

  # Writes that the server has queued go on for a moment, and would make the copy one of no single moment.
  def copy_disk
    shell("umount #{COPY}") if File.directory?("#{COPY}/data")
    await('an idle disk') do
      before = disk_counters
      shell("rm -f #{COPY}.img && cp --sparse=always #{DISK}.img #{COPY}.img")
      disk_counters == before
    end
    shell("mount -o loop #{COPY}.img #{COPY}")
  end

  def disk_counters
    device = File.read('/proc/mounts')[%r{^/dev/(loop\d+) #{DISK} }, 1]
    File.read('/proc/diskstats')[/ #{device} .*/]
  end

  def await(what, &condition)
    Rig::Waiting.await(what, 120, every: 0.002, &condition)
  end

  def shell(command)
    system(command, exception: true)
  end
end
