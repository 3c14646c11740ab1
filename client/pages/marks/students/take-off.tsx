import { useState } from 'preact/hooks'
import { Button, Notice, Dialog } from '../../../components/index.ts'
import { removeStudents } from '../../../link/api/work.ts'
import { texts as all } from '../../../texts/marks.ts'
import type { TabProps } from '../tab.ts'

const t = all.students

/** Confirms the removal of students, listing their names and how many submissions will be deleted. */
export function RemoveStudentsDialog({
  access,
  work,
  refresh,
  selectedIds,
  onClose,
}: TabProps & { selectedIds: string[]; onClose: () => void }) {
  const [errorText, setErrorText] = useState('')
  const [busy, setBusy] = useState(false)
  const names = work.students.filter(({ id }) => selectedIds.includes(id)).map(({ name }) => name)
  const pieces = work.pieces.filter(({ student }) => selectedIds.includes(student))
  const remove = async (): Promise<void> => {
    if (busy) return
    setBusy(true)
    const response = await removeStudents(access, selectedIds)
    setBusy(false)
    if (!response.ok) return setErrorText(response.reason)
    onClose()
    await refresh()
  }
  return (
    <Dialog title={t.takeOff(names.length)} closeLabel={t.close} onClose={onClose}>
      <p>{names.join(', ')}</p>
      <p>{t.goes(pieces.length)}</p>
      <div>
        <Button kind="halt" onClick={() => void remove()}>
          {t.yesTakeOff}
        </Button>
      </div>
      {errorText !== '' && <Notice kind="error">{errorText}</Notice>}
    </Dialog>
  )
}
