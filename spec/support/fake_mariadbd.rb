# frozen_string_literal: true

# A fake of mariadbd for galera-unit. Its answers are the files `defaults` and `help` in the folder above its own, and
# the programs `recovery` and `bootstrap` beside it. Otherwise it prints its arguments, and the token if that is there.
module FakeMariadbd
  SCRIPT = <<~'SH'
    #!/bin/sh
    case "$*" in
      *--print-defaults) exec cat "${0%/*}/../defaults" ;;
      *--help) exec cat "${0%/*}/../help" ;;
      *--wsrep_recover) exec "${0%/*}/recovery" ;;
      *--bootstrap*) exec "${0%/*}/bootstrap" ;;
    esac
    echo "mariadbd $*"
    [ ! -e "$GALERA_STATE_DIR/token/bootstrap" ] || echo token
  SH

  # Returns the variables with which galera-unit finds it, and takes the folder for the member's state directory.
  def self.install(folder, *options)
    FileUtils.mkdir_p("#{folder}/bin")
    File.write("#{folder}/bin/mariadbd", SCRIPT, perm: 0o755)
    File.write("#{folder}/help", "wsrep-on     TRUE\nwsrep-provider     /usr/lib/galera/libgalera_smm.so\n")
    configure(folder, *options)
    FileUtils.touch("#{folder}/released")
    { 'GALERA_MARIADBD' => "#{folder}/bin/mariadbd", 'GALERA_STATE_DIR' => folder, 'GALERA_RUN_DIR' => "#{folder}/run",
      'PATH' => "#{folder}/bin:#{ENV.fetch('PATH')}" }
  end

  def self.configure(folder, *options)
    heading = 'mariadbd would have been started with the following arguments:'
    File.write("#{folder}/defaults", "#{heading}\n#{options.join(' ')} \n")
  end
end
