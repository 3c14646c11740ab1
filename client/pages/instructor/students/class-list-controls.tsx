import { useState } from 'preact/hooks'
import { isListed } from '#shared/classroom/seats.ts'
import { hasPersonalLink } from '#shared/classroom/tokens.ts'
import { texts } from '#text/students'
import { AddressNotice } from '../../../components/class/address-notice.tsx'
import { useFileDrop } from '../../../components/hooks/use-file-drop.ts'
import { Button, Notice } from '../../../components/index.ts'
import { useListImport } from '../../../components/roster/column-picker.tsx'
import { setListClosed } from '../../../link/api/work.ts'
import { ClassListDialog } from './class-list-dialog.tsx'
import { LinkButtons } from './personal-links.tsx'
import type { RosterProps } from './roster-props.ts'

/** Adds people to the class list, hands out their personal links, and closes the list. */
export function ClassListControls(props: RosterProps) {
  const { access, work, refresh } = props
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
  const closeList = async (isClosed: boolean): Promise<void> => {
    const response = await setListClosed(access, isClosed)
    setErrorText(response.ok ? null : response.reason)
    await refresh()
  }
  return (
    <>
      <p>{hasList ? texts.hasList : texts.noList}</p>
      <div class="list-line">
        {work.students.some(hasPersonalLink) && <LinkButtons {...props} onError={setErrorText} />}
        <Button kind={hasList ? 'plain' : 'primary'} icon="plus" opensDialog onClick={() => setAdding(true)}>
          {hasList ? texts.list.addMore : texts.list.add}
        </Button>
        <label class="list-check">
          <input type="checkbox" checked={work.isListClosed} onChange={() => void closeList(!work.isListClosed)} />
          {texts.closeList}
        </label>
      </div>
      {hasList && <AddressNotice use="later" />}
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      {isAdding && <ClassListDialog {...props} list={list} onClose={stopAdding} />}
    </>
  )
}
