plan_apart(json_targets.cc)
plan_apart(datadir_target.cc)

# plan_fuzz_target(NAME CORPUS COUNT): libFuzzer's binary where PLAN_FUZZ is on; in every build, a test that replays the
# corpus and COUNT mutations of it.
plan_layer(fuzz SOURCES targets.cc mutation.cc syntax_targets.cc format_target.cc checker_target.cc evaluator_target.cc json_targets.cc
                wire_targets.cc admission_target.cc config_target.cc crl_target.cc http_target.cc datadir_target.cc
                ../tests/orchestrator/sign_admission.cc ../tests/transport/certificates.cc
                DEPENDS base diagnostics syntax format values check engine protocol orchestrator_access orchestrator_http
                        orchestrator_config yaml unit)
plan_executable(fuzz_replay SOURCES replay.cc DEPENDS fuzz)
plan_executable(fuzz_bounds SOURCES bounds.cc DEPENDS fuzz values)

function(plan_fuzz_target name corpus count)
  if(PLAN_FUZZ)
    plan_executable(fuzz_${name} SOURCES libfuzzer.cc DEPENDS fuzz base)
    target_compile_definitions(fuzz_${name} PRIVATE PLAN_FUZZ_TARGET="${name}")
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  endif()
  if(PLAN_TESTS)
    add_test(NAME fuzz.${name} COMMAND fuzz_replay ${name} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${corpus} ${count})
    set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz TIMEOUT 300)
  endif()
endfunction()

plan_fuzz_target(lexer text 20000)
plan_fuzz_target(parser text 10000)
plan_fuzz_target(format text 10000)
plan_fuzz_target(checker text 5000)
plan_fuzz_target(evaluator expressions 10000)
plan_fuzz_target(bundle bundles 3000)
plan_fuzz_target(config configs 3000)
plan_fuzz_target(state states 2000)
plan_fuzz_target(json json 10000)
plan_fuzz_target(exchange exchanges 10000)
plan_fuzz_target(reply exchanges 10000)
plan_fuzz_target(admission admissions 2000)
plan_fuzz_target(http http 20000)
plan_fuzz_target(crl crl 5000)
plan_fuzz_target(datadir datadirs 2000)
