import { useState } from 'preact/hooks'
import { texts } from '#text/identity'
import { isOnTemporaryHostname } from '../../navigation/paths.ts'
import { Button } from '../controls.tsx'
import { Dialog } from '../dialog.tsx'
import './identity.css'

interface Props {
  /** The name as typed. The page knows nothing about the other student. */
  name: string
  /** Called with whether the user is that student, or with null if they closed the dialog. */
  onAnswer: (isSame: boolean | null) => void
}

/** Asks somebody who typed the name of an absent student whether they are that student. */
export function NamesakeDialog({ name, onAnswer }: Props) {
  const t = texts.namesake
  const [isSame, setIsSame] = useState(false)
  const claimText = isOnTemporaryHostname ? t.claim : `${t.claim} ${t.link}`
  return (
    <Dialog name="namesake" title={isSame ? t.claimTitle : t.title({ name })} onClose={() => onAnswer(null)}>
      <p role="status">{isSame ? claimText : t.explanation}</p>
      <div class="identity-actions">
        <Button kind="primary" onClick={() => (isSame ? onAnswer(true) : setIsSame(true))}>
          {isSame ? t.proceed : t.yes}
        </Button>
        {!isSame && <Button onClick={() => onAnswer(false)}>{t.no}</Button>}
      </div>
    </Dialog>
  )
}
