import type { Scenario } from '#shared/sim/model/scenario.ts'
import { texts } from '../../texts/common.ts'
import { PacketGlyph } from './glyphs.tsx'
import { Icon } from '../icon.tsx'

const families = ['beat', 'ask', 'answer', 'order'] as const

/** The families of messages that a mission has, in one order everywhere. */
export const familiesOf = ({ messages }: Pick<Scenario, 'messages'>): (typeof families)[number][] =>
  families.filter(family => Object.values(messages).some(spec => spec.family === family))

/** What the shapes on a stage mean: the packets that the mission has, and a bot. */
export function PacketLegend({ mission }: { mission: Pick<Scenario, 'messages'> | null }) {
  return (
    <>
      {mission !== null &&
        familiesOf(mission).map(family => (
          <span key={family}>
            <PacketGlyph family={family} letter="" sizePx={14} />
            {texts.packets[family]}
          </span>
        ))}
      <span>
        <Icon name="bot" sizePx={14} />
        {texts.packets.bot}
      </span>
    </>
  )
}
