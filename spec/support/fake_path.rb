# frozen_string_literal: true

# The PATH in which the module looks for programs, for one example. With stub_const('ENV', …) Ruby 2.7.4 crashes.
module FakePath
  def fake_path(path)
    allow(ENV).to receive(:fetch).and_call_original
    allow(ENV).to receive(:fetch).with('PATH', '').and_return(path)
  end
end

RSpec.configure { |config| config.include FakePath }
