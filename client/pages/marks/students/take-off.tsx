import { useState } from 'preact/hooks'
import { Button, Notice, Sheet } from '../../../components/index.ts'
import { takeOff } from '../../../link/api/work.ts'
import { texts as all } from '../../../texts/marks.ts'
import type { TabProps } from '../tab.ts'

const texts = all.students

/** Confirms the removal of students, listing their names and how many submissions will be deleted. */
export function TakeOff({
  access,
  work,
  refresh,
  chosen,
  onClose,
}: TabProps & { chosen: string[]; onClose: () => void }) {
  const [refused, setRefused] = useState('')
  const [busy, setBusy] = useState(false)
  const names = work.students.filter(({ id }) => chosen.includes(id)).map(({ name }) => name)
  const pieces = work.pieces.filter(({ student }) => chosen.includes(student))
  const remove = async (): Promise<void> => {
    if (busy) return
    setBusy(true)
    const response = await takeOff(access, chosen)
    setBusy(false)
    if (!response.ok) return setRefused(response.reason)
    onClose()
    await refresh()
  }
  return (
    <Sheet title={texts.takeOff(names.length)} closeLabel={texts.close} onClose={onClose}>
      <p>{names.join(', ')}</p>
      <p>{texts.goes(pieces.length)}</p>
      <div>
        <Button kind="halt" onClick={() => void remove()}>
          {texts.yesTakeOff}
        </Button>
      </div>
      {refused !== '' && <Notice kind="error">{refused}</Notice>}
    </Sheet>
  )
}
