// Shared modules import their text directly, and in Node it is English. They read a message only when they format it,
// so a test can run them in another language by replacing the messages for a moment.

import * as incident from '#text/incident'
import * as facts from '#text/facts'
import * as faults from '#text/faults'
import * as planErrors from '#text/plan-errors'
import * as refusals from '#text/refusals'
import * as reportMetrics from '#text/report-metrics'
import * as results from '#text/results'
import * as story from '#text/story'
import * as suggestedNames from '#text/suggested-names'

const CATALOGUES = [incident, facts, faults, planErrors, refusals, reportMetrics, results, story, suggestedNames]

/** Calls `run`, which must be synchronous, with these catalogues in `language`. A mission brings its own text. */
export function inLanguage<Result>(language: string, run: () => Result): Result {
  const previous = CATALOGUES.map(({ texts }) => ({ texts, messages: { ...texts } }))
  for (const { texts, textsIn } of CATALOGUES) Object.assign(texts, textsIn(language))
  try {
    return run()
  } finally {
    for (const { texts, messages } of previous) Object.assign(texts, messages)
  }
}
