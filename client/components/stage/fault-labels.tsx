import { formatDuration } from '#shared/i18n/format.ts'
import { texts } from '#text/fault-labels'
import type { StageScene } from '../../phaser/scene.ts'
import './fault-labels.css'

interface FaultLabelsProps {
  scene: Pick<StageScene, 'faults' | 'nowMs'>
  /** Gives each label a Heal button. */
  onHeal: ((faultId: string) => void) | undefined
}

/** Names the running faults in a strip above the picture. The strip stays without them, so that no node moves. */
export function FaultLabels({ scene: { faults, nowMs }, onHeal }: FaultLabelsProps) {
  if (faults.length === 0) return <div class="fault-labels" />
  const formatTimed = onHeal ? texts.timed : texts.healsIn
  return (
    // A strip that scrolls must be reachable by keyboard.
    <ul class="fault-labels" aria-label={texts.running} tabIndex={!onHeal && faults.length > 1 ? 0 : undefined}>
      {faults.map(({ id, label, mark, endsAtMs }) => (
        <li key={id} class={mark === 'none' ? 'fault-label is-quiet' : 'fault-label'}>
          <span>{endsAtMs === null ? label : formatTimed({ label, left: formatDuration(endsAtMs - nowMs) })}</span>
          {onHeal && (
            <button
              type="button"
              aria-label={texts.healFault({ label })}
              onClick={({ detail, currentTarget }) => {
                // The button is about to disappear. A click by the keyboard has a `detail` of 0.
                if (detail === 0)
                  currentTarget.closest('.stage')?.querySelector<HTMLElement>('.stage-twin [tabindex="0"]')?.focus()
                onHeal(id)
              }}
            >
              {texts.heal}
            </button>
          )}
        </li>
      ))}
    </ul>
  )
}
