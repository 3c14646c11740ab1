// Checks that the debrief is about the student's mistake. In each round a student plays the cards correctly, except for
// one wrong option. Prints a few headlines, to be read by eye, and exits with status 1 if a mission's debrief opens on
// another decision too often. `npm run bench -- page response` measures how soon it appears.

import { formatClock } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { firstReviewOf, isAboutMistake, playWithPlantedMistake } from '../shared/debrief/planted-mistake.ts'
import { printReport } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'

const { json, missions, rounds } = parseMissionArgs(200)
const FOUND_PERCENT_MIN = 95
/** Some seats meet no card with a wrong option, so more seeds than rounds may be needed. */
const SEEDS_PER_ROUND_MAX = 5
const EXAMPLES_MAX = 5

function measure(mission: Mission) {
  let played = 0
  const misses: string[] = []
  const headlines = new Set<string>()
  for (let seed = 1; played < rounds && seed <= rounds * SEEDS_PER_ROUND_MAX; seed++) {
    const round = playWithPlantedMistake(mission, seed)
    if (round === null) continue
    played++
    const review = firstReviewOf(mission, round)
    const explanation = review && mission.play.explain(review.decision, {})
    const headline = explanation === undefined ? 'no decision' : `${explanation.decision} ${explanation.consequence}`
    const { atMs, choice } = round.mistake
    if (isAboutMistake(review, round)) headlines.add(headline)
    else
      misses.push(
        `MISSED, seed ${seed}: ${choice.kind} at ${formatClock(atMs, 'm:ss')}. ` +
          `Shown instead, at ${formatClock(review?.atMs ?? 0, 'm:ss')} (${review?.rank}): ${headline}`,
      )
  }
  const found = played - misses.length
  return {
    mission: mission.id,
    played,
    found,
    ok: played === rounds && 100 * found >= FOUND_PERCENT_MIN * played,
    examples: [...misses.slice(0, EXAMPLES_MAX), ...[...headlines].slice(0, EXAMPLES_MAX)],
  }
}

const results = missions.map(measure)
const failed = results.filter(({ ok }) => !ok).map(({ mission }) => mission)

printReport(
  json,
  { bench: 'debrief', rounds, results, ok: failed.length === 0 },
  ['mission', 'rounds', 'about the mistake'],
  results.map(({ mission, played, found }) => [mission, String(played), String(found)]),
  [
    ...results.flatMap(({ mission, examples }) => ['', `${mission}:`, ...examples.map(line => `  ${line}`)]),
    '',
    `Required: ${FOUND_PERCENT_MIN}% of ${rounds} rounds in each mission. Failed: ${failed.join(', ') || 'none'}.`,
  ],
)
process.exitCode = failed.length === 0 ? 0 : 1
