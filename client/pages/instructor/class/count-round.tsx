import { useState } from 'preact/hooks'
import { texts } from '#text/instructor-frame'
import { LinkButton, Notice } from '../../../components/index.ts'
import type { ClassAccess } from '../../../api/http.ts'
import { saveRoundCounted } from '../../../api/rounds.ts'

interface CountRoundButtonProps {
  access: ClassAccess
  round: number
  isCounted: boolean
  onSaved?: () => void
}

/** Leaves a finished round out of the class's results, or counts it again. */
export function CountRoundButton({ access, round, isCounted, onSaved }: CountRoundButtonProps) {
  const [errorText, setErrorText] = useState<string | null>(null)
  async function toggle(): Promise<void> {
    const result = await saveRoundCounted(access, round, !isCounted)
    setErrorText(result.ok ? null : result.reason)
    if (result.ok) onSaved?.()
  }
  return (
    <div class="count-round">
      <LinkButton onClick={() => void toggle()}>{isCounted ? texts.doNotCount : texts.countAgain}</LinkButton>
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
    </div>
  )
}
