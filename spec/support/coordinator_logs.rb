# frozen_string_literal: true

# The unit and the agent both start mariadbd, and follow the same rule. They provide `data`, the directory, and
# `clean_up(name)`, where the name is the setting log_tc or nil.
RSpec.shared_examples 'a remover of unused coordinator logs' do
  def kept?(content, name = nil)
    file = File.expand_path(name || 'tc.log', data)
    File.binwrite(file, content)
    clean_up(name)
    File.exist?(file)
  end

  it 'removes a log that the server was creating' do
    expect([0, 100, 24_576].map { |size| kept?("\0" * size) }).to all(be(false))
  end

  it 'removes a log that the server had closed' do
    expect(kept?("A#\x05t\x02".ljust(24_576, "\0"))).to be(false)
  end

  it 'keeps a log that may list transactions, even without a header' do
    logs = ["\xFE#\x05t\x02".b.ljust(24_576, "\0"), "\x07".rjust(24_576, "\0"), "\n".rjust(24_576, "\0")]
    expect(logs.map { |content| kept?(content) }).to all(be(true))
  end

  it 'finds the log that log_tc names' do
    expect(['my tc.log', File.join(data, 'absolute.log')].map { |name| kept?('', name) }).to all(be(false))
  end
end
