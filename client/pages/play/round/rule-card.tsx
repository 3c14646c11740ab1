import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { useCardLinks } from '../../../components/cards/use-card-links.ts'
import { Icon } from '../../../components/icon.tsx'
import { Dialog } from '../../../components/dialog.tsx'
import { ruleCardAtLevel, resolveText } from '#shared/missions/resolve-text.ts'
import { texts } from '../../../texts/play.ts'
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
export function ScreenGuide({ level, hasClients }: { level: Level; hasClients: boolean }) {
  const [left, right, below] = texts.howTo
  return (
    <ul class="how-to" key={`${level} ${hasClients}`} translate>
      {(level === 'L3' ? texts.howToPolicy : [left, hasClients ? right : texts.howToKnow, below]).map(line => (
        <li>
          <b>{line?.[0]}</b> {line?.[1]}
        </li>
      ))}
    </ul>
  )
}

/** The rule card below the inbox. A short screen shows only its title, which opens the help dialog (`RuleSheet`). */
export function RuleCard({ mission, level, onOpen }: { mission: Mission; level: Level; onOpen: () => void }) {
  return (
    <section class="rules">
      <button type="button" class="rules-title" aria-keyshortcuts="?" title={texts.rulesKey} onClick={onOpen}>
        <Icon name="book" />
        <b>{mission.lesson.ruleCard.title}</b>
        <kbd>?</kbd>
      </button>
      <RuleList mission={mission} level={level} />
    </section>
  )
}

/** Lists which rules are left to the student at a help level and which run automatically. */
function RuleAutomation({ mission, level }: { mission: Mission; level: Level }) {
  const {
    protocol: { rules, levels },
  } = mission
  const ruleSentences = (isAutomated: boolean): string[] =>
    Object.entries(rules).flatMap(([id, { sentence }]) =>
      levels[level].includes(id) === isAutomated ? [resolveText(sentence, mission, level)] : [],
    )
  return (
    <div class="rule-sheet-pair">
      {(
        [
          [texts.leftToYou, ruleSentences(false)],
          [texts.byItself, ruleSentences(true)],
        ] as const
      ).map(
        ([title, sentences]) =>
          sentences.length > 0 && (
            <section>
              <h4>{title}</h4>
              <ul class="rule-shares">
                {sentences.map(sentence => (
                  <li>{sentence}</li>
                ))}
              </ul>
            </section>
          ),
      )}
    </div>
  )
}

/**
 * Help dialog for a student who is lost or joined late: the screen, the mission, its rules, their automation and the
 * glossary. Escape closes it.
 */
export function RuleSheet({
  mission,
  level,
  hasClients,
  onClose,
}: {
  mission: Mission
  level: Level
  hasClients: boolean
  onClose: () => void
}) {
  const { brief, ruleCard, glossary } = mission.lesson
  const terms = Object.entries(glossary)
  const cards = useCardLinks()
  return (
    <Dialog title={mission.title} closeLabel={texts.rulesClose} onClose={onClose}>
      <div class="rule-sheet">
        <div class="rule-sheet-pair">
          <section>
            <h3>{texts.thisScreen}</h3>
            <ScreenGuide level={level} hasClients={hasClients} />
            {brief !== '' && (
              <>
                <h3>{texts.briefing}</h3>
                <p>{brief}</p>
              </>
            )}
          </section>
          <section>
            <h3>{ruleCard.title}</h3>
            <RuleList mission={mission} level={level} />
          </section>
        </div>
        {brief !== '' && (
          <>
            <h3>
              {texts.levelName(level)} {texts.levels[level]}
            </h3>
            <RuleAutomation mission={mission} level={level} />
          </>
        )}
        {terms.length > 0 && (
          <>
            <h3>{texts.glossary}</h3>
            <dl>
              {terms.map(([term, meaning]) => (
                <div>
                  <dt>{term}</dt>
                  <dd>
                    {meaning}
                    {cards && <cards.TermCardLinks term={term} />}
                  </dd>
                </div>
              ))}
            </dl>
          </>
        )}
      </div>
    </Dialog>
  )
}
