// The changes to Galera's files and to the marks that both the unit and agent runs make. All are durable.
#pragma once

#include <string_view>

#include "datadir/directory.h"
#include "datadir/grastate.h"

namespace plan::datadir {

// Without a grastate.dat there is no history, and nothing happens.
void change_grastate(const Directory& datadir, const GrastateChange& change);

// `reason`: one of those of kNeedsTransfer
void require_full_transfer(const Directory& datadir, std::string_view reason);

// Before the zero UUID or the view is changed, which would hide a crash during DDL
void note_interrupted_ddl(const Directory& datadir);

// Records that the server may start with its last component, even if that was forced.
void accept_view(const Directory& datadir);

// The server then joins as a new node, and Galera does not try to restore its last component.
void put_view_aside(const Directory& datadir);

}  // namespace plan::datadir
