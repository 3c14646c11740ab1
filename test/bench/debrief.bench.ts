import { parseMissionArgs } from './sim/mission-args.ts'
import { median, printReport, timed } from './measure.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { getDebriefCaption, getDebriefHeadline, describeMoment } from '#client/localized/debrief-text.ts'
import { selectKeyMoments } from '#shared/debrief/key-moments.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { isUnsound } from '#shared/debrief/moments.ts'
import { replay } from '#shared/recording/replay.ts'
import { buildDebriefInSteps } from '#shared/debrief/debrief.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { playWithStudents } from '../shared/debrief/students.ts'
import { measureDebriefLatency } from './page/debrief-latency.ts'

/**
 * Generates debriefs for rounds played correctly and for rounds with mistakes. Reports how often there are three key
 * moments, how many texts are distinct, and the time relative to a plain replay. Prints some texts for manual review.
 */

const { json, missions, rounds: ROUNDS } = parseMissionArgs(50)
const PRINTED = 8

function measureDebrief(mission: Mission, seed: number, mistakes: number) {
  const seat = seed % 5
  const { recording } = playWithStudents(mission, { seed, seats: [seat], mistakePercent: mistakes })
  const startMs = performance.now()
  const debrief = runToCompletion(buildDebriefInSteps(mission, recording, seat))
  const ms = performance.now() - startMs
  const sight = debrief.worst ?? debrief.last
  const moments = selectKeyMoments(debrief.moments)
  const text = [
    `${getDebriefHeadline(sight).join(' ')} ${getDebriefCaption(sight, debrief)}`,
    ...moments.map(moment => `  ${formatClock(moment.atMs, 'm:ss')} ${describeMoment(moment).join(' ')}`),
  ].join('\n')
  return { ms, replayMs: timed(() => replay(recording).facts.length).ms, text, moments }
}

const results = missions.flatMap(mission =>
  [0, 4].map(mistakes => {
    const rounds = Array.from({ length: ROUNDS }, (_, n) => measureDebrief(mission, n + 1, mistakes))
    return {
      mission: mission.id,
      play: mistakes === 0 ? 'well' : 'with slips',
      withThree: rounds.filter(({ moments }) => moments.length === 3).length,
      blamed: rounds.filter(({ moments }) => moments.some(isUnsound)).length,
      distinctTexts: new Set(rounds.map(({ text }) => text.replaceAll(/\d+:\d\d/g, ''))).size,
      ms: median(rounds.map(({ ms }) => ms)),
      replayMs: median(rounds.map(({ replayMs }) => replayMs)),
      texts: rounds.slice(0, PRINTED).map(({ text }) => text),
    }
  }),
)
const latencies = await measureDebriefLatency(missions)
printReport(
  json,
  { bench: 'debrief', rounds: ROUNDS, results, latencies },
  ['mission', 'played', `three moments, of ${ROUNDS}`, 'one is doubtful', 'different texts', 'ms', 'replays'],
  results.map(({ mission, play, withThree, blamed, distinctTexts, ms, replayMs }) => [
    mission,
    play,
    ...[withThree, blamed, distinctTexts].map(String),
    ms.toFixed(0),
    (ms / replayMs).toFixed(1),
  ]),
  ['', ...latencies, ...results.flatMap(({ mission, play, texts }) => ['', `${mission}, played ${play}:`, ...texts])],
)
process.exit(0)
