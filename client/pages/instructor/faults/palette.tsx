import { useEffect, useRef } from 'preact/hooks'
import { SegmentedControl } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { disallowedReason } from '../../../model/faults/preview.ts'
import { texts } from '../../../texts/instructor-view.ts'
import { selectFault, selectedFaultType, targetsAllClusters, faults } from './fault-commands.ts'
import { FaultForm } from './fault-form.tsx'
import { FaultButton } from './fault-button.tsx'
import { groupByFaultGroup } from '../../../model/faults/groups.ts'
import type { InstructorSession } from '../state/session.ts'

/** Shows every registered fault, grouped by what it affects. Selecting one opens its form. */
export function FaultPalette({ session, cluster }: { session: InstructorSession; cluster: ObservedCluster | null }) {
  const type = selectedFaultType.value
  const fault = type === null ? undefined : faults[type]
  const paletteRef = useRef<HTMLDivElement>(null)
  /** Tracks keyboard use, so that the focus moves into the form and returns to the same button. */
  const focusOrigin = useRef<{ keyboard: boolean; type: string | null }>({ keyboard: false, type: null })
  useEffect(() => {
    if (!focusOrigin.current.keyboard) return
    if (type !== null) focusOrigin.current.type = type
    paletteRef.current
      ?.querySelector<HTMLElement>(
        type === null ? `[data-fault="${focusOrigin.current.type ?? ''}"]` : '.palette-form button',
      )
      ?.focus()
  }, [type])
  const choose = (next: string | null, byKeyboard: boolean): void => {
    focusOrigin.current.keyboard = byKeyboard
    selectFault(next)
  }
  return (
    <div class="palette" ref={paletteRef}>
      <div class="palette-where">
        <h2 class="panel-head">{texts.faults.break}</h2>
        <SegmentedControl
          label={texts.faults.where}
          value={targetsAllClusters.value ? 'all' : 'one'}
          onChange={value => {
            targetsAllClusters.value = value === 'all'
          }}
          options={[
            { value: 'one', label: cluster?.name ?? texts.faults.here },
            { value: 'all', label: texts.faults.all },
          ]}
        />
      </div>
      {type !== null && fault !== undefined ? (
        <FaultForm
          key={type}
          session={session}
          type={type}
          fault={fault}
          cluster={cluster}
          onDone={byKeyboard => choose(null, byKeyboard)}
        />
      ) : (
        <FaultButtons session={session} onChoose={choose} />
      )}
    </div>
  )
}

function FaultButtons({
  session,
  onChoose,
}: {
  session: InstructorSession
  onChoose: (type: string, byKeyboard: boolean) => void
}) {
  const mission = session.mission()
  return (
    <div class="fault-groups">
      {groupByFaultGroup(Object.entries(faults), ([, fault]) => fault).map(({ group, title, entries }) => (
        <div key={group} role="group" aria-label={title}>
          <h3>{title}</h3>
          <div class="fault-keys">
            {entries.map(([id, fault]) => (
              <FaultButton
                key={id}
                type={id}
                title={fault.title}
                refusal={mission === null ? null : disallowedReason(fault, mission)}
                onPress={byKeyboard => onChoose(id, byKeyboard)}
              />
            ))}
          </div>
        </div>
      ))}
    </div>
  )
}
