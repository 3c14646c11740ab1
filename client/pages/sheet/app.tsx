import { useEffect, useState } from 'preact/hooks'
import { Button } from '../../components/controls.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { Notice } from '../../components/slips.tsx'
import { showAddress } from '../../link/page/history-entry.ts'
import { pathTo } from '../../link/page/paths.ts'
import { sheetPath } from '../../link/page/sheet-address.ts'
import { texts } from '../../texts/sheet.ts'
import type { ReadAddress } from './address.ts'
import { Frame } from './frame.tsx'
import { SheetList } from './list.tsx'
import { findSitter, openSheet } from './open.ts'
import type { OpenSheet, Sitter, Unanswered } from './open.ts'
import { SheetPage } from './sheet-page.tsx'

const RETRY_DELAY_MS = 5_000

async function open(
  address: ReadAddress,
): Promise<{ is: 'ready'; sitter: Sitter; sheet: OpenSheet | null } | Unanswered> {
  const sitter = await findSitter(address.code)
  if (sitter.is === 'unanswered') return sitter
  const sheet = address.sheet === undefined ? null : await openSheet(address.sheet, address, sitter)
  if (sheet?.is === 'unanswered') return sheet
  // Pin the occasion in the URL, so that a reload opens the same submission even after further rounds.
  if (sheet?.occasion) showAddress(sheetPath({ ...address, occasion: sheet.occasion }) + location.hash)
  return { is: 'ready', sitter, sheet }
}

/** Explains why work cannot be submitted although the URL names a class. */
function WhyAlone({ sitter, code = '' }: { sitter: Sitter; code: string | undefined }) {
  if (sitter.is === 'student' || sitter.why === 'no-class') return null
  return sitter.why === 'gone' ? (
    <Notice kind="error">{texts.alone.gone}</Notice>
  ) : (
    <Notice kind="error" action={<a href={pathTo(`/?code=${code}`)}>{texts.alone.join}</a>}>
      {texts.alone.noSeat(code)}
    </Notice>
  )
}

/** `/sheet`: one worksheet, or the list of all worksheets. */
export function App({ address }: { address: ReadAddress }) {
  const [tries, setTries] = useState(0)
  const opened = useLoaded(() => open(address), [tries])
  const again = <Button onClick={() => setTries(tries + 1)}>{texts.again}</Button>
  useEffect(() => {
    const timer = opened?.is === 'unanswered' ? setTimeout(() => setTries(tries + 1), RETRY_DELAY_MS) : undefined
    return () => clearTimeout(timer)
  }, [opened])
  if (opened?.is !== 'ready')
    return (
      <Frame left={<b>{texts.sheet}</b>}>
        <div class="sheet-list">
          <h1>{texts.sheet}</h1>
          <Notice kind={opened === null ? 'info' : 'error'} action={opened !== null && again}>
            {opened?.reason ?? texts.loading}
          </Notice>
        </div>
      </Frame>
    )
  const { sitter, sheet } = opened
  const why = <WhyAlone sitter={sitter} code={address.code} />
  return sheet === null ? (
    <SheetList sitter={sitter} address={address}>
      {address.unknown !== undefined && <Notice kind="error">{texts.unknown(address.unknown)}</Notice>}
      {why}
    </SheetList>
  ) : (
    <SheetPage sheet={sheet} address={address} name={sitter.is === 'student' ? sitter.own.student.name : ''}>
      {why}
      {sheet.isRoundLost && sheet.keeper.work.value.from === null && (
        <Notice kind="error" action={again}>
          {texts.roundLost}
        </Notice>
      )}
    </SheetPage>
  )
}
