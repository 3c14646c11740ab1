import { withLatest } from '../../usual/latest.ts'
import { integerField } from '../../../sim/model/fields.ts'
import type { Effects, Mission } from '../../../sim/model/mission.ts'
import { answerBefore, countIn, hasStored } from '../state.ts'
import type { Call } from '../state.ts'
import type { FileAction, Lease, Self } from '../types.ts'
import type { LeaseWords } from '../words/en.ts'
import { onCard, onSlider } from './on-card.ts'

const isNew = (self: Self, call: Call): boolean => answerBefore(self, call) === null

/** Disk before word: a file that forgot its highest token in a crash would let an old holder in. */
function tell({ disk }: Self, { from, body }: Call, isServed: boolean, out: Effects<Lease>): void {
  const { token } = body
  out.sync()
  if (!isServed) out.send(from, { kind: 'too-old', token, fence: disk.fence })
  else if (body.kind === 'read')
    out.send(from, { kind: 'copy', token, count: disk.count, yours: disk.lastOf[from] ?? null })
  else out.send(from, { kind: 'stored', token, count: body.count })
}

/**
 * Answers a read or a write, and keeps its token if it is the highest (Kleppmann, “How to do distributed locking”,
 * 2016). A read counts too: an old write between the next holder's read and its write would be written over.
 */
function decide(self: Self, call: Call, isServed: boolean, out: Effects<Lease>): void {
  const { disk, memory } = self
  const { from, body } = call
  const { token } = body
  const n = (memory.visits.at(-1)?.n ?? 0) + 1
  memory.visits = withLatest(memory.visits, {
    n,
    from,
    token,
    count: countIn(body),
    isServed,
    fence: disk.fence,
    before: disk.count,
  })
  if (isServed && body.kind === 'write' && !hasStored(self, body)) {
    Object.assign(disk, { count: body.count, writtenUnder: token })
    disk.lastOf = { ...disk.lastOf, [from]: { token, count: body.count } }
  }
  disk.fence = Math.max(disk.fence, token)
  tell(self, call, isServed, out)
}

/** The verbs of the file. */
export function fileActionsIn(say: LeaseWords['keys']): Pick<Mission<Lease>['actions'], FileAction['kind']> {
  return {
    show: {
      ...onCard('file', ['read'], {
        fits: isNew,
        consequence: self => say.fileSays(self.disk.count),
        perform: (self, read, out) => decide(self, read, true, out),
      }),
      shortcut: 1,
      label: () => say.show,
    },
    accept: {
      ...onCard<'write'>('file', ['write'], {
        fits: isNew,
        consequence: ({ disk }, { body }) => say.changes(disk.count, body.count),
        perform: (self, write, out) => decide(self, write, true, out),
      }),
      shortcut: 1,
      label: () => say.accept,
    },
    refuse: {
      ...onCard('file', ['read', 'write'], {
        fits: isNew,
        consequence: (_self, { from }) => say.tooOld(from),
        perform: (self, call, out) => decide(self, call, false, out),
      }),
      shortcut: 2,
      label: () => say.refuse,
    },
    'answer-again': {
      ...onCard('file', ['read', 'write'], {
        fits: (self, call) => !isNew(self, call),
        consequence: (_self, { from }) => say.to(from),
        perform: (self, call, out) => tell(self, call, answerBefore(self, call) === 'served', out),
      }),
      shortcut: 1,
      label: () => say.sayAgain,
    },
    'set-slack': {
      ...onSlider('file', 'slack'),
      fields: { slack: integerField(say.slack, '', 0, 4, 0) },
      label: () => say.slack,
      tradeoff: say.slackPrice,
    },
  }
}
