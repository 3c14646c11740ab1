// `npm run examples -- [MISSION...]` records the example of a mission's central mistake: a faultless class, in which
// one student slips once. It keeps the best projectable story of a few rounds, and prints it to be read.

import { readFileSync, writeFileSync } from 'node:fs'
import { isCentral, rankIncidents } from '#shared/analysis/incidents/ranking.ts'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { isProjectable } from '#shared/review/story/class-stories.ts'
import type { Story } from '#shared/review/story/story.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { answerCorrectly, classRound, judgeOption, runDecisionCards } from '../shared/missions/card-students.ts'
import type { Strategy } from '../shared/missions/card-students.ts'
import { playCardClass } from '../shared/missions/cause-samples.ts'
import { findStoryErrors, storiesToCheck } from '../shared/review/story/checks.ts'
import { printStory } from '../shared/review/story/print-story.ts'

const FILE = 'shared/missions/examples.json'
const SEEDS_MAX = 8
const SLIPS_PER_ROUND_MAX = 6
/** The search ends with the round in which it has found this many. */
const CANDIDATES_WANTED = 4
/** How long the round goes on after the slip. That covers the harm and the what-if. */
const SEQUEL_MS = 75_000

/** The textbook case of a mistake, for the missions in which the first occasions are not. */
const IS_TYPICAL: Record<string, (turn: Parameters<Strategy>[0]) => boolean> = {
  // A round opens in mid-silence, and its crash or a second opinion would distract.
  heartbeat: ({ atMs, self }) => atMs > 50_000 && self.timings['suspicionQuorum'] === 1,
  'exactly-once': turn => answerCorrectly(turn)?.kind === 'retry',
  'latency-budget': ({ situation }) => situation.facts.includes('2 of 3'),
}

/** The same, where only the finished story can tell. */
const IS_TYPICAL_STORY: { readonly [id: string]: (story: Story) => boolean } = {
  heartbeat: ({ steps }) => steps.every(({ diagram }) => diagram.faults.length === 0),
  lease: ({ incident }) => incident?.fault?.effect === 'pause',
  byzantine: ({ steps }) => !steps.some(({ sentence }) => sentence.includes('loyal commander')),
}

function findCandidates(mission: Mission, code: string, seed: number) {
  const options = classRound(mission, seed % 4 < 2 ? 'guided' : 'unguided', seed)
  const slips: { untilMs: number; strategy: Strategy }[] = []
  const noteSlips: Strategy = turn => {
    const { atMs, self } = turn
    const wrong = turn.situation.options
      .flatMap(option => judgeOption(turn, option))
      .find(({ mistake }) => mistake?.code === code)
    if (wrong !== undefined && IS_TYPICAL[mission.id]?.(turn) !== false)
      slips.push({
        untilMs: atMs + SEQUEL_MS,
        strategy: other => (other.atMs === atMs && other.self.id === self.id ? wrong.answer : answerCorrectly(other)),
      })
    return answerCorrectly(turn)
  }
  const { durationMs } = runDecisionCards(mission, { ...options, strategy: noteSlips }).settings
  return slips.slice(0, SLIPS_PER_ROUND_MAX).flatMap(({ untilMs, strategy }) => {
    const { recording, watcher } = playCardClass(mission, {
      ...options,
      strategy,
      untilMs: Math.min(untilMs, durationMs),
    })
    const best = watcher.incidents.best()
    if (!best?.isClean || !isCentral(mission, best)) return []
    return storiesToCheck(mission, { cluster: null, recording, results: watcher }, [best])
      .filter(checked => isProjectable(checked.story) && findStoryErrors(checked).length === 0)
      .filter(({ story }) => IS_TYPICAL_STORY[mission.id]?.(story) ?? true)
      .map(({ story }) => ({ ...best, recording, story }))
  })
}

/** Returns an example of the first central mistake that has one. */
function findExample(mission: Mission) {
  for (const code of mission.scoring.centralMistakes) {
    const candidates: ReturnType<typeof findCandidates> = []
    for (let seed = 1; seed <= SEEDS_MAX && candidates.length < CANDIDATES_WANTED; seed++)
      candidates.push(...findCandidates(mission, code, seed))
    const [best] = rankIncidents(mission, candidates)
    if (best !== undefined) return best
  }
  return fail(`no central mistake of ${mission.id} has a projectable story`)
}

const examples: Record<string, string> = JSON.parse(readFileSync(FILE, 'utf8'))
const ids = process.argv.slice(2)
for (const mission of Object.values<Mission>(missions).filter(({ id }) => ids.length === 0 || ids.includes(id))) {
  const { recording, story } = findExample(mission)
  const { seed, settings } = recording.header
  examples[mission.id] = encodeRecording(recordInputs(mission, seed, settings, inputsOf(recording), 'Example'))
  process.stdout.write(`${[mission.id, ...printStory(story)].join('\n')}\n`)
}
// Blank lines let Git merge the changes of different missions.
const lines = Object.entries(examples).map(([id, text]) => `  "${id}": ${JSON.stringify(text)}`)
writeFileSync(FILE, `{\n${lines.join(',\n\n')}\n}\n`)
