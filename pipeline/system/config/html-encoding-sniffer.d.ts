// The package has no types.
declare module 'html-encoding-sniffer' {
  function sniffEncoding(
    bytes: Uint8Array,
    options: { maxPrescanBytes?: number; transportLayerEncodingLabel?: string | undefined; defaultEncoding?: string },
  ): string;
  export = sniffEncoding;
}
