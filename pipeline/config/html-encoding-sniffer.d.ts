// The package has no types.
declare module 'html-encoding-sniffer' {
  function sniffEncoding(
    bytes: Uint8Array,
    options: { transportLayerEncodingLabel?: string | undefined; maxPrescanBytes?: number },
  ): string;
  export = sniffEncoding;
}
