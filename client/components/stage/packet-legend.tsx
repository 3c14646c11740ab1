import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '../../texts/common.ts'
import { PacketGlyph } from './glyphs.tsx'
import { Icon } from '../icon.tsx'

const families = ['beat', 'ask', 'answer', 'order'] as const

/** Returns the message families that a mission uses, in a fixed order. */
export const messageFamiliesOf = ({ protocol: { messages } }: Pick<Mission, 'protocol'>): (typeof families)[number][] =>
  families.filter(family => Object.values(messages).some(spec => spec.family === family))

/** The legend of the stage: the mission's message shapes and the bot icon. */
export function PacketLegend({ mission }: { mission: Pick<Mission, 'protocol'> | null }) {
  return (
    <>
      {mission !== null &&
        messageFamiliesOf(mission).map(family => (
          <span key={family}>
            <PacketGlyph family={family} glyph="" sizePx={14} />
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
