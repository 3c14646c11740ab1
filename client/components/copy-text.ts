/** Copies text, and resolves to whether that worked. The Clipboard API needs HTTPS, and the `copy` event does not. */
export async function copyText(text: string): Promise<boolean> {
  const controller = new AbortController()
  const onCopy = (event: ClipboardEvent): void => {
    event.clipboardData?.setData('text/plain', text)
    event.preventDefault()
  }
  document.addEventListener('copy', onCopy, { signal: controller.signal })
  const isCopied = document.execCommand('copy')
  controller.abort()
  if (isCopied || navigator.clipboard === undefined) return isCopied
  return navigator.clipboard.writeText(text).then(
    () => true,
    () => false,
  )
}
