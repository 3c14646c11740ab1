/** An error whose message can be shown to the user. */
export class LoadError extends Error {
  readonly canRetry: boolean

  constructor(message: string, canRetry = false) {
    super(message)
    this.canRetry = canRetry
  }
}
