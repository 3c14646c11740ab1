import { factsIn } from '../../tell-facts.ts'
import type { Mission } from '../../../sim/model/mission.ts'
import { slotOf } from '../state.ts'
import type { Disk } from '../types.ts'
import type { FactWords } from '../words/facts-en.ts'

/** Facts in words. A write holds all flights: in a witness it tells of the one that the breach is about. */
export function tellFactIn(say: FactWords): NonNullable<Mission['describeFact']> {
  const usual = factsIn(say)
  return (fact, violation) =>
    fact.kind === 'stored' && violation !== undefined
      ? say.stored(fact.node, slotOf(fact.disk as Disk, Number(violation.values['flight'])))
      : usual(fact)
}
