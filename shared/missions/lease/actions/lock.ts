import { withLatest } from '../../usual/latest.ts'
import { fail } from '../../../sim/model/assert.ts'
import { integerField, peerField } from '../../../sim/model/fields.ts'
import type { Effects, Mission } from '../../../sim/model/mission.ts'
import { endOf, lineOf, running, standingOf } from '../state.ts'
import type { LetterOf } from '../state.ts'
import type { Asker, Lease, LockAction, Self } from '../types.ts'
import type { LeaseWords } from '../words/en.ts'
import { onCard, onSlider } from './on-card.ts'

const askerOf = ({ from, atMs, body: { ask, askedMs } }: LetterOf<'ask'>): Asker => ({
  node: from,
  ask,
  askedMs,
  heardMs: atMs,
})
const nextToken = ({ disk }: Self): number => (disk.grant?.token ?? 0) + 1
const isNew = (self: Self, ask: LetterOf<'ask'>): boolean => standingOf(self, ask) === 'new'

/** Syncs before a repeated word too: a crash may have come between the grant and its sync. */
function tellGrant(self: Self, isRepeated: boolean, out: Effects<Lease>): void {
  const { node, token, ask, askedMs, fromMs, leaseMs } = self.disk.grant ?? fail('nothing was granted')
  out.sync()
  out.send(node, { kind: 'granted', token, ask, askedMs, fromMs, leaseMs, isRepeated })
}

/** Each grant has a higher token than all before it: Chubby's sequencer (Burrows, 2006, section 2.4). */
function grant(self: Self, requester: Asker, out: Effects<Lease>): void {
  const { node } = requester
  const token = nextToken(self)
  const before = running(self)
  const cut =
    before === null || before.node === node ? null : { node: before.node, leftMs: endOf(before) - self.clockMs }
  self.disk.grant = { ...requester, token, fromMs: self.clockMs, leaseMs: self.disk.leaseMs, backMs: null }
  self.memory.line = lineOf(self).filter(one => one.node !== node)
  self.memory.granted = withLatest(self.memory.granted, { token, node, cut })
  tellGrant(self, false, out)
}

/** The verbs of the lock. */
export function lockActionsIn(say: LeaseWords['keys']): Pick<Mission<Lease>['actions'], LockAction['kind']> {
  return {
    grant: {
      ...onCard('lock', ['ask'], {
        fits: isNew,
        consequence: self => say.token(nextToken(self)),
        perform: (self, ask, out) => grant(self, askerOf(ask), out),
      }),
      shortcut: 1,
      label: () => say.grant,
    },
    queue: {
      ...onCard('lock', ['ask'], {
        fits: isNew,
        consequence: self => say.place(lineOf(self).length + 1),
        perform(self, ask, out) {
          self.memory.line = [...lineOf(self), askerOf(ask)]
          out.send(ask.from, { kind: 'wait', ask: ask.body.ask, place: self.memory.line.length })
        },
      }),
      shortcut: 2,
      label: () => say.queue,
    },
    next: {
      role: 'lock',
      shortcut: 3,
      // The key names its worker: pressed twice, or late, it must not grant to the one behind.
      fields: { to: peerField() },
      shortcutOptions: self => [lineOf(self)[0]?.node ?? null],
      optionLabel: (self, node) => ({ label: say.next(node), consequence: say.token(nextToken(self)) }),
      label: self => say.next(lineOf(self)[0]?.node ?? ''),
      consequence: self => say.token(nextToken(self)),
      isOffered: self => lineOf(self).length > 0,
      refusal: (self, { to }) => (lineOf(self)[0]?.node === to ? null : { code: 'not-first' }),
      perform: (self, _action, out) => grant(self, lineOf(self)[0] ?? fail('refused before'), out),
    },
    'grant-again': {
      ...onCard('lock', ['ask'], {
        fits: (self, ask) => standingOf(self, ask) === 'granted',
        consequence: self => say.token(nextToken(self) - 1),
        perform: (self, _ask, out) => tellGrant(self, true, out),
      }),
      shortcut: 1,
      label: () => say.sayAgain,
    },
    'take-back': {
      ...onCard('lock', ['free'], {
        fits: ({ disk }, { body }) => disk.grant?.token === body.token && disk.grant.backMs === null,
        consequence: () => say.isFree,
        perform(self, _free, out) {
          self.disk.grant = { ...(self.disk.grant ?? fail('refused before')), backMs: self.clockMs }
          out.sync()
        },
      }),
      shortcut: 1,
      label: () => say.takeBack,
    },
    'set-lease': {
      ...onSlider('lock', 'leaseMs'),
      fields: { leaseMs: integerField(say.lease, 'ms', 10_000, 80_000, 40_000, 2_000) },
      label: () => say.lease,
      tradeoff: say.leasePrice,
    },
  }
}
