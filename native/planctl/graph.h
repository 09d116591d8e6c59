// `planctl graph`: a plan as a picture.
#pragma once

#include <string>

#include <CLI/App.hpp>

#include "engine/net.h"

namespace plan::planctl {

void add_graph(CLI::App& app, int& code);

// The net in Graphviz' language. `brief`: names only, without built-in queues, packed to fit a page.
[[nodiscard]] std::string dot_of(const engine::Net& net, bool brief);

}  // namespace plan::planctl
