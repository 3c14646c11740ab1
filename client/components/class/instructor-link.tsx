// The key of a class is in the instructor's browser, which may lose it. These controls get a copy out of the browser.
// They never show the key, because the page may be projected.

import { useState } from 'preact/hooks'
import { getServerUrl } from '../../api/origins.ts'
import { saveFile } from '../../storage/save-file.ts'
import { findSavedClass, removeSavedClass, saveClass } from '../../storage/saved-classes.ts'
import type { SavedClass } from '../../storage/saved-classes.ts'
import { texts } from '#text/instructor-link'
import { Button, LinkButton } from '../controls.tsx'
import { copyText } from '../copy-text.ts'
import { Dialog } from '../dialog.tsx'
import { useWindowEvent } from '../hooks/use-window-event.ts'
import './instructor-link.css'

/** Returns whether the instructor has copied or downloaded the link with this key, in any tab of this browser. */
export function useIsLinkSaved(code: string, secret: string): boolean {
  const [, forceRender] = useState({})
  useWindowEvent('storage', () => forceRender({}))
  const saved = findSavedClass(code)
  return saved?.secret === secret && saved.isLinkSaved === true
}

/** Records that the instructor has a copy of the link with this key. */
export function markLinkSaved(code: string, secret: string): void {
  const saved = findSavedClass(code)
  if (saved?.secret === secret) saveClass({ ...saved, isLinkSaved: true })
}

/** Buttons that copy and download the instructor link. `onResult` receives a sentence, and whether it was saved. */
export function SaveLinkButtons({
  code,
  secret,
  title,
  onResult,
}: SavedClass & { onResult: (text: string, isSaved: boolean) => void }) {
  const url = `${getServerUrl()}/instructor#${code}.${secret}`
  const finish = (text: string): void => {
    markLinkSaved(code, secret)
    onResult(text, true)
  }
  const download = (): void => {
    saveFile(`netsplit-instructor-link-${code}.txt`, [texts.file({ title, url })], 'text/plain')
    finish(texts.downloaded)
  }
  const copy = async (): Promise<void> =>
    (await copyText(url)) ? finish(texts.copied) : onResult(texts.notCopied, false)
  return (
    <>
      <Button icon="save" onClick={download}>
        {texts.download}
      </Button>
      <Button onClick={() => void copy()}>{texts.copy}</Button>
    </>
  )
}

/** Asks the instructor to save their link, until they have. `hasWork`: students have handed something in. */
export function SaveLinkReminder({ hasWork, ...savedClass }: SavedClass & { hasWork: boolean }) {
  const [result, setResult] = useState<{ text: string; isSaved: boolean } | null>(null)
  if (useIsLinkSaved(savedClass.code, savedClass.secret) && result === null) return null
  return (
    <div class="save-link">
      <p role="status">{result?.text ?? (hasWork ? texts.saveForWork : texts.save)}</p>
      {result?.isSaved !== true && (
        <SaveLinkButtons {...savedClass} onResult={(text, isSaved) => setResult({ text, isSaved })} />
      )}
    </div>
  )
}

/** Removes a class's key from this browser, after saying what that means and offering to save the link. */
export function ForgetClassButton({ onForgotten, ...savedClass }: SavedClass & { onForgotten: () => void }) {
  const [isOpen, setOpen] = useState(false)
  const [statusText, setStatusText] = useState('')
  const label = texts.forgetOne({ title: savedClass.title })
  const forget = (): void => {
    removeSavedClass(savedClass.code)
    onForgotten()
  }
  return (
    <>
      <LinkButton label={label} opensDialog onClick={() => setOpen(true)}>
        {texts.forget}
      </LinkButton>
      {isOpen && (
        <Dialog name="instructor-link" title={label} closeLabel={texts.cancel} onClose={() => setOpen(false)}>
          <p>{texts.forgetDescription}</p>
          <div class="save-link-buttons">
            <SaveLinkButtons {...savedClass} onResult={setStatusText} />
            <Button kind="halt" onClick={forget}>
              {texts.forgetConfirm}
            </Button>
          </div>
          <p role="status">{statusText}</p>
        </Dialog>
      )}
    </>
  )
}
