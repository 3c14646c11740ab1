import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { incidentIdOf } from '#shared/analysis/incidents/builder.ts'
import type { IncidentId } from '#shared/sim/model/incident.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/student-debrief'
import { Button } from '../../components/controls.tsx'
import { Emphasis } from '../../components/emphasis.tsx'
import { Icon } from '../../components/icon.tsx'

const t = texts.moves

/** Returns a decision's mark, whether or not it is scored. */
export function markOf({ kind, mistake }: NodeDecision): keyof typeof t.marks {
  if (kind === 'late' || kind === 'warned') return kind
  return mistake?.severity ?? 'right'
}

interface MoveProps {
  mission: Mission
  onReplay: (id: IncidentId) => void
}

function Move({ mission, decision, onReplay }: MoveProps & { decision: NodeDecision }) {
  const { atMs, card, label, node, mistake, isCounted, kind } = decision
  // A mistake's sentence says what the node did, and a warned move was not made.
  const reason = kind === 'warned' ? t.drewBack : mistake && mission.view.describeMistake(node, mistake).sentence
  return (
    <li class={isCounted ? (mistake === null ? 'is-right' : 'is-wrong') : undefined}>
      <time class="mono">{formatClock(atMs, 'm:ss')}</time>
      <span>
        {card !== null && <Emphasis text={card.facts} />} <strong>{label}</strong>
        {reason !== null && <small>{reason}</small>}
        {mistake !== null && kind !== 'warned' && (
          <Button kind="quiet" icon="play" onClick={() => onReplay(incidentIdOf(decision))}>
            {texts.replay}
          </Button>
        )}
      </span>
      <span class="move-mark">
        {isCounted && <Icon name={mistake === null ? 'check' : 'cross'} />} {t.marks[markOf(decision)]}
        {!isCounted && <small>{t.unscored}</small>}
      </span>
    </li>
  )
}

/** Lists every press and every late card of the student, with its mark. */
export function MoveList({ mission, decisions, onReplay }: MoveProps & { decisions: readonly NodeDecision[] }) {
  return (
    <>
      <p class="quiet">{t.rule}</p>
      <ol class="move-list" tabIndex={0} aria-label={t.title}>
        {decisions.map((decision, index) => (
          <Move key={index} mission={mission} decision={decision} onReplay={onReplay} />
        ))}
      </ol>
    </>
  )
}
