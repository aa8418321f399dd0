// Passes the #item of a former address on to the new one, which a refresh alone would drop.
const link = document.querySelector('main a');
link.hash ||= location.hash;
if (document.querySelector('meta[http-equiv="refresh"]')) location.replace(link.href);
