import { texts } from '#text/lesson/answers'
import type { CorrectAnswer } from '../../classroom/questions/question.ts'
import { fail } from '../../sim/model/assert.ts'
import { mapValues } from '../../util/map-values.ts'

type ByQuestion<T> = { readonly [mission: string]: { readonly [question: string]: T } }

/** The index of the correct option of each question that the catalogue explains. */
const correctOptions: ByQuestion<number> = {
  byzantine: {
    opening: 1,
    duplicatesOver: 2,
    debrief1: 1,
    debrief2: 0,
    debrief3: 2,
  },
  cap: {
    opening: 1,
    partition: 2,
    healed: 2,
    isolated: 2,
    debrief1: 0,
    debrief2: 1,
    debrief3: 2,
    debrief4: 0,
    debrief5: 0,
    debrief6: 0,
  },
  crdt: {
    partition: 2,
    healed: 1,
    debrief1: 0,
    debrief2: 1,
    debrief3: 2,
  },
  election: {
    leaderCutOff: 1,
    debrief5: 1,
    debrief3: 0,
  },
  'exactly-once': {
    partition: 2,
    burst: 2,
    bankRestarted: 1,
    debrief1: 1,
    debrief2: 2,
    debrief3: 1,
    debrief4: 2,
    debrief5: 1,
  },
  heartbeat: {
    crash: 3,
    pause: 0,
    partition: 2,
    debrief1: 2,
    debrief3: 0,
  },
  'latency-budget': {
    opening: 2,
    lateMessages: 1,
    debrief1: 1,
    debrief2: 1,
    debrief3: 0,
    debrief4: 1,
    debrief5: 1,
  },
  lease: {
    holderPaused: 2,
    holderResumed: 2,
    debrief1: 0,
    debrief2: 1,
    debrief3: 1,
    debrief4: 1,
  },
  'logical-clocks': {
    opening: 2,
    partition: 0,
    debrief1: 0,
  },
  paxos: {
    opening: 2,
    partition: 2,
    healed: 1,
    debrief1: 1,
    debrief2: 1,
    debrief3: 0,
    debrief4: 1,
  },
  'quorum-store': {
    opening: 2,
    partition: 0,
    powerFailure: 1,
    debrief2: 0,
    debrief4: 1,
  },
  'replicated-log': {
    opening: 2,
    leaderCutOff: 1,
    followerCutOff: 1,
    healed: 2,
    debrief1: 2,
    debrief2: 1,
    debrief3: 1,
    debrief4: 1,
  },
  sharding: {
    opening: 1,
    partition: 1,
    crash: 1,
    debrief1: 0,
    debrief2: 0,
    debrief3: 0,
    debrief4: 1,
  },
  truetime: {
    opening: 2,
    outage: 0,
    debrief1: 0,
    debrief2: 3,
    debrief3: 1,
  },
} satisfies { [M in keyof typeof texts]: Record<keyof (typeof texts)[M], number> }

const explanations: ByQuestion<string> = texts

/**
 * Correct answers by mission, and then by the id of a cue or by `debrief1`, `debrief2` and so on. A question has none
 * if its answer depends on the round. They are separate from the missions because every student's page loads one. Only
 * the instructor view may import them.
 */
export const missionAnswers: ByQuestion<CorrectAnswer> = mapValues(correctOptions, (options, mission) =>
  mapValues(options, (option, id) => ({ option, why: explanations[mission]?.[id] ?? fail(`${id} is not explained`) })),
)
