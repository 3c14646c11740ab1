import { formatSecondsWithUnit, nonBreaking } from '../../../i18n/format.ts'
import { fail } from '../../../sim/model/assert.ts'
import { integerField } from '../../../sim/model/fields.ts'
import type { Effects, Mission } from '../../../sim/model/mission.ts'
import { againAtMs, leftMs, nodeIn, stageOf, timeOf } from '../state.ts'
import type { Stage } from '../state.ts'
import type { Held, Job, Lease, Refusal, Self, WorkerAction } from '../types.ts'
import type { LeaseWords } from '../words/en.ts'
import { onSlider } from './on-card.ts'

export const heldBy = (self: Self): Held => self.memory.held ?? fail('refused before')
export const jobOf = (self: Self): Job => heldBy(self).job ?? fail('refused before')

/** Sends what the worker waits on: its ask, its read or its write. */
export function sendOpen(self: Self, out: Effects<Lease>): void {
  const { ask, held } = self.memory
  const file = nodeIn('file', self.roles)
  self.memory.sentMs = self.clockMs
  if (held === null)
    out.send(nodeIn('lock', self.roles), { kind: 'ask', ask: ask ?? fail('refused before'), askedMs: self.clockMs })
  else if (held.job === null) out.send(file, { kind: 'read', token: held.token })
  else {
    if (leftMs(self) <= 0) self.memory.late = { token: held.token, byMs: -leftMs(self), answer: null }
    out.send(file, { kind: 'write', token: held.token, count: held.job.count })
  }
}

/** Gives the lock back, and with it what was read and worked under it. `refusedBy`: the file's higher token. */
export function leave(self: Self, out: Effects<Lease>, refusedBy: number | null = null): void {
  const { token, start, job } = heldBy(self)
  if (job?.isSent === true) self.memory.unsure = { token, count: job.count, requests: job.requests }
  Object.assign(self.memory, { held: null, sinceMs: self.clockMs, ended: { token, start, refusedBy } })
  out.send(nodeIn('lock', self.roles), { kind: 'free', token })
}

/** A key of the dock that can be pressed while something holds. */
const whileSo = (holds: (self: Self) => boolean) => ({
  role: 'worker',
  fields: {},
  isOffered: holds,
  refusal: (self: Self): Refusal | null => (holds(self) ? null : { code: 'not-now' }),
})
const isAt = (self: Self, ...stages: Stage[]): boolean => stages.includes(stageOf(self))
/** While a read, the work or a write is under way, a slip of the finger shall not throw it away. */
const mayLeave = (self: Self): boolean =>
  self.memory.held !== null && (isAt(self, 'ready', 'done') || leftMs(self) <= 0)
const lostWith = ({ memory: { held } }: Self): number | null => held?.job?.count ?? null

/** What a worker does by its own choice. Nothing warns of a late write: to read the clock is the game. */
export function workerActionsIn(say: LeaseWords['keys']): Pick<Mission<Lease>['actions'], WorkerAction['kind']> {
  return {
    write: {
      ...whileSo(self => isAt(self, 'done')),
      shortcut: 1,
      label: self => say.write(lostWith(self) ?? 0),
      consequence: self => say.toFile(nodeIn('file', self.roles), self.memory.held?.token ?? 0),
      perform(self, _action, out) {
        jobOf(self).isSent = true
        sendOpen(self, out)
      },
    },
    begin: {
      ...whileSo(self => isAt(self, 'ready') && self.requests.length > 0),
      shortcut: 1,
      label: () => say.begin,
      consequence: self => say.takes(self.requests.length, nonBreaking(formatSecondsWithUnit(timeOf(self, 'workMs')))),
      perform(self) {
        const held = heldBy(self)
        const requests = self.requests.map(({ n }) => n)
        const count = (held.copy ?? fail('refused before')) + requests.length
        held.job = { requests, count, beganMs: self.clockMs, doneMs: null, isSent: false }
      },
    },
    finish: {
      ...whileSo(self => isAt(self, 'working') && self.clockMs >= jobOf(self).beganMs + timeOf(self, 'workMs')),
      shortcut: 1,
      label: () => say.finish,
      perform(self) {
        jobOf(self).doneMs = self.clockMs
      },
    },
    ask: {
      ...whileSo(self => self.requests.length > 0 && (isAt(self, 'idle') || mayLeave(self))),
      shortcut: 2,
      label: self => (self.memory.held === null ? say.ask : say.askAgain(nodeIn('lock', self.roles))),
      consequence: self => (self.memory.held === null ? say.to(nodeIn('lock', self.roles)) : say.newLease),
      perform(self, _action, out) {
        if (self.memory.held !== null) leave(self, out)
        // The own clock names an ask: it never shows a time again, not even after a crash.
        Object.assign(self.memory, { ask: self.clockMs, place: null })
        sendOpen(self, out)
      },
    },
    release: {
      ...whileSo(mayLeave),
      shortcut: 3,
      label: () => say.release,
      consequence: self => say.drops(isAt(self, 'writing') ? null : lostWith(self), nodeIn('lock', self.roles)),
      perform: (self, _action, out) => leave(self, out),
    },
    repeat: {
      ...whileSo(self => isAt(self, 'asking', 'reading', 'writing') && self.clockMs >= againAtMs(self)),
      shortcut: 4,
      label: () => say.repeat,
      consequence: self => say.to(nodeIn(self.memory.held === null ? 'lock' : 'file', self.roles)),
      perform: (self, _action, out) => sendOpen(self, out),
    },
    'set-margin': {
      ...onSlider('worker', 'marginMs'),
      fields: { marginMs: integerField(say.margin, 'ms', 0, 36_000, 12_000, 1_000) },
      label: () => say.margin,
      tradeoff: say.marginPrice,
    },
  }
}
