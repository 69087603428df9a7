/** Matches the path of a file that Kubarium has set aside in the home folder. */
export const inCopyFolder = /^((my|lesson)-files(-\d+)?|\.replaced)\//;
