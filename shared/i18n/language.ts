/** What `#language` is outside a browser. The server sends codes, and the command line is English. */
export const language: string = 'en'
