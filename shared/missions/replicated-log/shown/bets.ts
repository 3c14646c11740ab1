import type { Bet } from '../../../sim/model/view/screen.ts'
import { yesIf } from '../../from-above.ts'
import { majority } from '../../voting/ballots.ts'
import { lastOf } from '../log.ts'
import type { ReplicatedLog, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { copiesIn, has, leaderIn } from './truth.ts'

/** How far ahead the bet on an entry's fate looks, in ms. */
const FATE_MS = 30_000

/** The index and term of the last entry, unless it is known to be committed. */
const openEnd = ({ disk: { log }, memory }: Self): number[] | null =>
  log.length > memory.commit ? [log.length, lastOf(log).term] : null

/** What a student may bet on while nothing waits. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<ReplicatedLog> } => ({
  copies: {
    values: openEnd,
    question: ([index = 0]) => bets.copies(index),
    answers: bets.noYes,
    settle(truth, self, [index = 0, term = 0]) {
      const copies = copiesIn(truth, { index, term })
      return yesIf(copies >= majority(self), was.copies(copies, truth.nodes.length))
    },
  },
  fate: {
    values: openEnd,
    question: ([index = 0]) => bets.fate(index, FATE_MS / 1_000),
    answers: bets.noYes,
    offsetMs: () => FATE_MS,
    settle(_truth, self, [index = 0, term = 0]) {
      const isKept = has(self, { index, term })
      return yesIf(isKept, isKept ? was.kept : was.gone)
    },
  },
  longer: {
    values: ({ disk }) => [disk.log.length],
    question: ([length = 0]) => bets.longer(length),
    answers: bets.noYes,
    settle({ nodes }, _self, [length = 0]) {
      const longest = Math.max(...nodes.map(({ self }) => self.disk.log.length))
      return yesIf(longest > length, was.longest(longest))
    },
  },
  leader: {
    values: ({ memory }) => (memory.leader === null ? [] : null),
    question: () => bets.leader,
    answers: bets.noYes,
    settle(truth) {
      const leader = leaderIn(truth)
      return yesIf(leader !== undefined, leader === undefined ? was.nobodyLed : was.led(leader.id, leader.disk.term))
    },
  },
})
