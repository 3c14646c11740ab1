// The coach of `cap`: pay only from your share, stay available in a partition, and keep causal order.

import type { PlayText } from '#text/missions/cap'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { sumBy } from '../../../util/arithmetic.ts'
import { INITIAL_SHARE, emptyLedger } from '../state.ts'
import type { CapTypes, Post } from '../state.ts'
import { drawPicture } from './board.ts'
import { optionId } from './cards.ts'
import { knownPicture } from './picture.ts'
import type { Picture, Share } from './picture.ts'

type Step = ScriptStep<CapTypes>
type Lesson = CoachLesson<CapTypes>

const PAUSE: Step = { afterMs: 1_500 }
const WITHDRAWAL = 30
const LOAN = WITHDRAWAL - INITIAL_SHARE
const BALANCE = 5 * INITIAL_SHARE
const SAY_CONFIRMED = optionId('reply-consistent', BALANCE)
/** Long enough for a peer to count as silent, and for a balance query to time out. */
const LONG_WAIT: Step = { afterMs: 15_000 }
const NO_UPDATES = { ledgers: {}, posts: [] }

const QUESTION: Post = { id: '1-1', author: 0, parent: null, thread: '1-1', topic: 1, depth: 0 }
const ANSWER: Post = { ...QUESTION, id: '2-1', author: 1, parent: QUESTION.id, depth: 1 }

const gossipsPost = (from: NodeId, post: Post): Step => ({
  from,
  message: {
    kind: 'gossip',
    ledgers: { [from]: { ...emptyLedger(), version: 1 } },
    posts: [{ ...post, node: from, entry: 1 }],
  },
})

const confirms = (from: NodeId): Step => ({ from, message: { kind: 'ledgers', request: 1, attempt: 1, ...NO_UPDATES } })

const paidOut = (share: Share, amount: number): Share => ({ ...share, amount: share.amount - amount })
const totalOf = (shares: readonly Share[]): number => sumBy(shares, ({ amount }) => amount)

/** Returns a function that draws what the node knows, with the changes that `risks` gives for the chosen option. */
const riskOf =
  (t: PlayText, risks: { readonly [option: string]: (known: Picture) => Picture }): Lesson['drawRisk'] =>
  (self, context, option) => {
    const known = knownPicture(self, self.requests[0], t)
    return drawPicture(risks[option]?.(known) ?? { ...known, note: t.pictures.unserved }, context, t)
  }

function allNodesPay({ shares: before, thread }: Picture, t: PlayText): Picture {
  const shares = before.map(share => paidOut(share, WITHDRAWAL))
  const balance = t.pictures.overdrawn({ amount: -totalOf(shares) })
  return { shares, thread, balance, subject: null, isFault: true, note: t.pictures.allPay({ amount: WITHDRAWAL }) }
}

function silentPeersPay(known: Picture, t: PlayText): Picture {
  const shares = known.shares.map((share): Share =>
    share.state === 'silent' ? { ...paidOut(share, 15), state: 'known' } : share,
  )
  return {
    ...known,
    shares,
    cutOff: known.shares.flatMap(({ id, state }) => (state === 'silent' ? id : [])),
    balance: t.pictures.trueBalance({ amount: totalOf(shares) }),
    isFault: true,
    note: t.board.outcomes.confirmed({ amount: totalOf(known.shares) }),
  }
}

export const createCoachLessons = (t: PlayText): Lesson[] => [
  {
    script: [{ request: { kind: 'withdraw', amount: WITHDRAWAL } }],
    rightOption: optionId('borrow', 'B'),
    sequel: [
      PAUSE,
      {
        from: 'B',
        message: {
          kind: 'loan',
          request: 1,
          ledgers: { B: { ...emptyLedger(), version: 1, lent: { A: LOAN } } },
          posts: [],
        },
      },
      PAUSE,
      { act: { kind: 'pay', request: 1 } },
    ],
    ...t.coach.escrow,
    drawRisk: riskOf(t, { pay: known => allNodesPay(known, t) }),
  },
  {
    script: [LONG_WAIT, { request: { kind: 'balance' } }, PAUSE, confirms('B'), confirms('C'), LONG_WAIT],
    rightOption: optionId('reply-marked', BALANCE),
    sequel: [PAUSE],
    success: t.coach.partition.success,
    otherOptions: { [SAY_CONFIRMED]: t.coach.partition.sayConfirmed, ...t.coach.partition.otherOptions },
    drawRisk: riskOf(t, { [SAY_CONFIRMED]: known => silentPeersPay(known, t) }),
  },
  {
    script: [gossipsPost('B', ANSWER), { request: { kind: 'read' } }],
    rightOption: 'hold-back',
    sequel: [
      PAUSE,
      { afterMs: 3_000 },
      gossipsPost('D', QUESTION),
      { request: { kind: 'read' } },
      { act: { kind: 'show-all', request: 2 } },
    ],
    ...t.coach.causalOrder,
    drawRisk: riskOf(t, { 'show-all': known => ({ ...known, isFault: true, note: t.pictures.effectWithoutCause }) }),
  },
]
