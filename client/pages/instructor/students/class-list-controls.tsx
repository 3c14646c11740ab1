import { useState } from 'preact/hooks'
import { isListed } from '#shared/classroom/seats.ts'
import { hasPersonalLink } from '#shared/classroom/tokens.ts'
import { texts } from '#text/students'
import { AddressNotice } from '../../../components/class/address-notice.tsx'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { Button, Notice } from '../../../components/index.ts'
import { useListImport } from '../../../components/roster/column-picker.tsx'
import type { ClassWorkProps } from '../../../link/api/work.ts'
import { ClassListDialog } from './class-list-dialog.tsx'
import { LinkButtons } from './personal-links.tsx'

/** Adds people to the class list, and hands out their personal links. */
export function ClassListControls(props: ClassWorkProps) {
  const { work } = props
  const [isAdding, setAdding] = useState(false)
  const [errorText, setErrorText] = useState<string | null>(null)
  const list = useListImport()
  useFileDrop(file => {
    setAdding(true)
    void list.readFile(file)
  })
  const hasList = work.students.some(isListed)
  const stopAdding = (): void => {
    list.readText('')
    setAdding(false)
  }
  return (
    <>
      <p>{hasList ? texts.hasList : texts.noList}</p>
      <div class="list-line">
        {work.students.some(student => hasPersonalLink(student) || student.browserCount !== undefined) && (
          <LinkButtons {...props} onError={setErrorText} />
        )}
        <Button kind={hasList ? 'plain' : 'primary'} icon="plus" opensDialog onClick={() => setAdding(true)}>
          {hasList ? texts.list.addMore : texts.list.add}
        </Button>
      </div>
      {hasList && <AddressNotice use="personal" />}
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      {isAdding && <ClassListDialog {...props} list={list} onClose={stopAdding} />}
    </>
  )
}
