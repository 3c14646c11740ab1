import { fail } from '../../../sim/model/assert.ts'
import { messageField } from '../../../sim/model/fields.ts'
import type { Effects } from '../../../sim/model/mission.ts'
import { isOpen, messageOf } from '../state.ts'
import type { LetterOf, On } from '../state.ts'
import type { Lease, Message, Refusal, Role, Self } from '../types.ts'

interface Card<K extends Message['kind'], A> {
  /** Whether the letter means anything to the node as it is now. Physics refuses the action on any other. */
  fits(self: Self, message: LetterOf<K>): boolean
  consequence(self: Self, message: LetterOf<K>): string
  perform(self: Self, message: LetterOf<K>, out: Effects<Lease>, action: A): void
}

/** The parts of an action that answers a letter of one of `kinds`, which are handed that letter itself. */
export function onCard<K extends Message['kind'], A extends { letter: number } = { letter: number }>(
  role: Role,
  kinds: K[],
  { fits, consequence, perform }: Card<K, A>,
) {
  const named = (self: Self, action: A): LetterOf<K> =>
    messageOf(
      self.inbox.find(({ n }) => n === action.letter),
      ...kinds,
    ) ?? fail(`letter ${action.letter} is no ${kinds.join(' or ')}`)
  return {
    role,
    fields: { letter: messageField(...kinds) },
    isOffered(self: Self, on: On): boolean {
      const one = messageOf(on, ...kinds)
      return one !== undefined && isOpen(self, one) && fits(self, one)
    },
    consequence(self: Self, on: On): string {
      const one = messageOf(on, ...kinds)
      return one === undefined ? '' : consequence(self, one)
    },
    refusal(self: Self, action: A): Refusal | null {
      const one = named(self, action)
      return !one.handled && fits(self, one) ? null : { code: 'old-letter' }
    },
    perform: (self: Self, action: A, out: Effects<Lease>): void => perform(self, named(self, action), out, action),
  }
}

/** The parts of an action that sets a number of the disk: a slider at L3, and no key at any level. */
export const onSlider = <Name extends 'leaseMs' | 'slack' | 'marginMs'>(role: Role, name: Name) => ({
  role,
  currentValues: (self: Self) => ({ [name]: self.disk[name] }),
  isOffered: (): boolean => false,
  refusal: (self: Self): Refusal | null => (self.role === role ? null : { code: 'other-role' }),
  perform(self: Self, action: { [N in Name]: number }, out: Effects<Lease>): void {
    self.disk[name] = action[name]
    out.sync()
  },
})
