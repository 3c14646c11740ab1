import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { ruleCardAtLevel } from '#shared/describe/resolve-text.ts'
import { texts } from '#text/play'
import { GlossaryText } from './glossary-text.tsx'

/** Lists a mission's rules in order, as they apply at a help level. */
export function RuleList({ mission, level }: { mission: Mission; level: Level }) {
  const { glossary } = mission.lesson
  return (
    <ol class="rules-list" key={`${mission.id} ${level}`} translate>
      {ruleCardAtLevel(mission, level).map(rule => (
        <li>
          <span>
            <b>
              <GlossaryText text={rule.strong} glossary={glossary} />
            </b>{' '}
            <GlossaryText text={rule.rest} glossary={glossary} />
          </span>
        </li>
      ))}
    </ol>
  )
}

/** Explains the parts of the screen. */
export function ScreenGuide({ level }: { level: Level }) {
  return (
    <ul class="how-to" key={level} translate>
      {(level === 'L3' ? texts.howToPolicy : texts.howTo).map(([part, explanation]) => (
        <li>
          <b>{part}</b> {explanation}
        </li>
      ))}
    </ul>
  )
}
