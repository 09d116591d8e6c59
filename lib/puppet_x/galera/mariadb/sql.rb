# frozen_string_literal: true

require 'digest'

module PuppetX
  module Galera
    # Puts text into statements so that neither the client nor the server can take it for anything else.
    module Sql
      def self.bytes(text)
        "X'#{text.unpack1('H*')}'"
      end

      def self.text(text)
        "_utf8mb4 #{bytes(text.to_s)}"
      end

      # If +statement+ fails, this gives the row 'error' and its number. An error would end a Session.
      def self.guarded(statement)
        'BEGIN NOT ATOMIC DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ' \
          "GET DIAGNOSTICS CONDITION 1 @number = MYSQL_ERRNO; SELECT 'error', @number; END; " \
          "EXECUTE IMMEDIATE CONVERT(#{bytes(statement)} USING utf8mb4); END"
      end

      # As mysql_native_password stores it
      def self.password_hash(password)
        "'*#{Digest::SHA1.hexdigest(Digest::SHA1.digest(password)).upcase}'"
      end

      def self.identifier(name)
        "`#{name.gsub('`', '``')}`"
      end

      # +parts+: the schema and the table, as the server's HEX() gives them.
      def self.qualified(parts)
        parts.map { |hex| identifier([hex].pack('H*').force_encoding(Encoding::UTF_8)) }.join('.')
      end
    end
  end
end
