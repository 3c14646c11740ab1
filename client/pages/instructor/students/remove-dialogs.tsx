// The dialogs that remove students: those who are ticked, or the names that came in bulk.

import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { groupBy } from '#shared/util/group-by.ts'
import type { ClassWork, RosterEntry } from '#shared/wire/work.ts'
import { texts } from '#text/students'
import { Button, Checkbox } from '../../../components/index.ts'
import { ConfirmDialog } from '../../../components/roster/confirm-dialog.tsx'
import type { RosterDialogProps } from '../../../components/roster/confirm-dialog.tsx'
import { removeStudents, setAdmission } from '../../../link/api/work.ts'
import type { Whereabouts } from './whereabouts.ts'

/** Counts what the students have handed in. */
export function countPieces({ pieces }: ClassWork, students: readonly RosterEntry[]): number {
  const ids = new Set(students.map(({ id }) => id))
  return pieces.filter(({ student }) => ids.has(student)).length
}

const NameList = ({ students, label }: { students: readonly RosterEntry[]; label: string }) => (
  <p class="removed-names" role="group" tabIndex={0} aria-label={label}>
    {students.map(({ name }) => name).join(', ')}
  </p>
)

interface RemoveDialogProps extends RosterDialogProps {
  students: readonly RosterEntry[]
  alternative?: ComponentChildren
  /** Replaces the list of names. */
  children?: ComponentChildren
}

/** Confirms a removal, and offers to lock the class with it. */
export function RemoveDialog({ access, work, refresh, students, onClose, alternative, children }: RemoveDialogProps) {
  const [shouldLock, setShouldLock] = useState(false)
  const ids = students.map(({ id }) => id)
  const isNoWorkLost = students.every(({ isProvisional }) => isProvisional === true)
  // The lock comes first, or whoever is removed could join again in between.
  const request = async () => {
    const locking = shouldLock && work.admission === 'open' ? await setAdmission(access, 'locked') : null
    return locking?.ok === false ? locking : removeStudents(access, ids, isNoWorkLost && ids.length > 1)
  }
  return (
    <ConfirmDialog
      title={texts.remove.title({ count: ids.length })}
      confirmLabel={texts.remove.yes}
      kind="halt"
      disabledReason={ids.length === 0 ? texts.bulk.chooseFirst : null}
      {...{ alternative, request, refresh, onClose }}
    >
      {children ?? <NameList students={students} label={texts.title({ count: ids.length })} />}
      {!isNoWorkLost && <p>{texts.remove.effect({ pieces: countPieces(work, students) })}</p>}
      {work.admission === 'open' && (
        <Checkbox class="list-check" label={texts.remove.lock} checked={shouldLock} onChange={setShouldLock} />
      )}
    </ConfirmDialog>
  )
}

const BULK_GROUPS = ['left', 'connected', 'established'] as const
type BulkGroup = (typeof BULK_GROUPS)[number]

interface BulkRemovalDialogProps extends RosterDialogProps {
  names: readonly RosterEntry[]
  whereabouts: ReadonlyMap<string, Whereabouts>
  /** Ticks students in the list, where the instructor can then spare some. */
  onTick: (students: readonly RosterEntry[]) => void
}

/** Removes names that came in bulk. Real students may be among them, so only those who left nothing are preselected. */
export function BulkRemovalDialog({ names, whereabouts, onTick, ...props }: BulkRemovalDialogProps) {
  const [chosen, setChosen] = useState<readonly BulkGroup[]>(['left'])
  const groups = groupBy(names, ({ id, isProvisional }): BulkGroup => {
    if (isProvisional !== true) return 'established'
    return (whereabouts.get(id)?.presence ?? 'away') === 'away' ? 'left' : 'connected'
  })
  const students = chosen.flatMap(group => groups.get(group) ?? [])
  const toggle = (group: BulkGroup): void =>
    setChosen(chosen.includes(group) ? chosen.filter(other => other !== group) : [...chosen, group])
  const tickInList = (): void => {
    onTick(students)
    props.onClose()
  }
  return (
    <RemoveDialog
      {...props}
      students={students}
      alternative={students.length > 0 && <Button onClick={tickInList}>{texts.bulk.tick}</Button>}
    >
      {BULK_GROUPS.map(group => {
        const members = groups.get(group) ?? []
        const label = texts.bulk.groups[group]({ count: members.length })
        return (
          members.length > 0 && (
            <div key={group}>
              <label class="list-check">
                <input type="checkbox" checked={chosen.includes(group)} onChange={() => toggle(group)} />
                <b>{label}</b>
              </label>
              <NameList students={members} label={label} />
            </div>
          )
        )
      })}
    </RemoveDialog>
  )
}
